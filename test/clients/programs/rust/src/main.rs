//! Makes gRPC calls with tonic. ../../../grpc-programs.ts describes its arguments, input and output.

use bytes::{Buf, BufMut};
use tonic::client::Grpc;
use tonic::codec::{Codec, DecodeBuf, Decoder, EncodeBuf, Encoder};
use tonic::transport::{Certificate, Channel, ClientTlsConfig};
use tonic::{Request, Status};

struct Hex;

impl Codec for Hex {
    type Encode = String;
    type Decode = String;
    type Encoder = Hex;
    type Decoder = Hex;
    fn encoder(&mut self) -> Hex {
        Hex
    }
    fn decoder(&mut self) -> Hex {
        Hex
    }
}

impl Encoder for Hex {
    type Item = String;
    type Error = Status;
    fn encode(&mut self, text: String, message: &mut EncodeBuf<'_>) -> Result<(), Status> {
        message.put_slice(&hex::decode(text).expect("a request is hexadecimal"));
        Ok(())
    }
}

impl Decoder for Hex {
    type Item = String;
    type Error = Status;
    fn decode(&mut self, message: &mut DecodeBuf<'_>) -> Result<Option<String>, Status> {
        Ok(Some(hex::encode(message.copy_to_bytes(message.remaining()))))
    }
}

async fn call(client: &mut Grpc<Channel>, line: &str) -> Result<String, Status> {
    let mut requests: Vec<String> = line.split(' ').map(String::from).collect();
    let path = requests.remove(0).try_into().expect("a line begins with a path");
    let request = Request::new(tonic::codegen::tokio_stream::iter(requests));
    let mut responses = client.streaming(request, path, Hex).await?.into_inner();
    let mut output = String::from("0");
    while let Some(response) = responses.message().await? {
        output = output + " " + &response;
    }
    Ok(output)
}

#[tokio::main]
async fn main() -> Result<(), Box<dyn std::error::Error>> {
    let args: Vec<String> = std::env::args().collect();
    let endpoint = match args.get(2) {
        None => Channel::from_shared(format!("http://{}", args[1]))?,
        Some(ca_file) => {
            let ca = Certificate::from_pem(std::fs::read(ca_file)?);
            Channel::from_shared(format!("https://{}", args[1]))?
                .tls_config(ClientTlsConfig::new().ca_certificate(ca))?
        }
    };
    let mut client = Grpc::new(endpoint.connect().await?);
    for line in std::io::stdin().lines() {
        client.ready().await?;
        match call(&mut client, &line?).await {
            Ok(output) => println!("{output}"),
            Err(status) => println!("{}", status.code() as i32),
        }
    }
    Ok(())
}
