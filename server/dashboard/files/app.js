var jl,Me,zi,kf,Nn,Hi,Bi,Vi,Ks,Ol,al,Ui,Xs,Ys,Zs,xf,ql={},Fl=[],Sf=/acit|ex(?:s|g|n|p|$)|rph|grid|ows|mnc|ntw|ine[ch]|zoo|^ord|itera/i,Il=Array.isArray;function vn(e,t){for(var n in t)e[n]=t[n];return e}
function er(e){e&&e.parentNode&&e.parentNode.removeChild(e)}function tr(e,t,n){var o,l,s,r={};for(s in t)s=="key"?o=t[s]:s=="ref"?l=t[s]:r[s]=t[s];if(arguments.length>2&&(r.children=arguments.length>3?
jl.call(arguments,2):n),typeof e=="function"&&e.defaultProps!=null)for(s in e.defaultProps)r[s]===void 0&&(r[s]=e.defaultProps[s]);return Dl(e,r,o,l,null)}function Dl(e,t,n,o,l){var s={type:e,props:t,
key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:void 0,__v:l??++zi,__i:-1,__u:0};return l==null&&Me.vnode!=null&&Me.vnode(s),s}function Wl(e){return e.children}function Rl(e,t){this.props=e,this.context=t}function Kn(e,t){if(t==null)return e.__?Kn(e.__,e.__i+1):null;for(var n;t<e.__k.length;t++)if((n=e.__k[t])!=null&&n.__e!=null)
return n.__e;return typeof e.type=="function"?Kn(e):null}function Mf(e){if(e.__P&&e.__d){var t=e.__v,n=t.__e,o=[],l=[],s=vn({},t);s.__v=t.__v+1,Me.vnode&&Me.vnode(s),nr(e.__P,s,t,e.__n,e.__P.namespaceURI,
32&t.__u?[n]:null,o,n??Kn(t),!!(32&t.__u),l),s.__v=t.__v,s.__.__k[s.__i]=s,Yi(o,s,l),t.__e=t.__=null,s.__e!=n&&Gi(s)}}function Gi(e){if((e=e.__)!=null&&e.__c!=null)return e.__e=e.__c.base=null,e.__k.some(
function(t){if(t!=null&&t.__e!=null)return e.__e=e.__c.base=t.__e}),Gi(e)}function ji(e){(!e.__d&&(e.__d=!0)&&Nn.push(e)&&!Hl.__r++||Hi!=Me.debounceRendering)&&((Hi=Me.debounceRendering)||Bi)(Hl)}function Hl(){
try{for(var e,t=1;Nn.length;)Nn.length>t&&Nn.sort(Vi),e=Nn.shift(),t=Nn.length,Mf(e)}finally{Nn.length=Hl.__r=0}}function Ji(e,t,n,o,l,s,r,c,a,u,$){var g,p,_,k,S,A,P=o&&o.__k||Fl,y=t.length;for(a=Tf(n,
t,P,a,y),g=0;g<y;g++)(_=n.__k[g])!=null&&(p=_.__i!=-1&&P[_.__i]||ql,_.__i=g,A=nr(e,_,p,l,s,r,c,a,u,$),k=_.__e,_.ref&&p.ref!=_.ref&&(p.ref&&or(p.ref,null,_),$.push(_.ref,_.__c||k,_)),S==null&&k!=null&&
(S=k),4&_.__u?(a=Qi(_,a,e),p.__e&&(p.__e=null)):typeof _.type=="function"&&A!==void 0?a=A:k&&(a=k.nextSibling),_.__u&=-7);return n.__e=S,a}function Tf(e,t,n,o,l){var s,r,c,a,u,$=n.length,g=$,p=0;for(e.
__k=new Array(l),s=0;s<l;s++)(r=t[s])!=null&&typeof r!="boolean"&&typeof r!="function"?(typeof r=="string"||typeof r=="number"||typeof r=="bigint"||r.constructor==String?r=e.__k[s]=Dl(null,r,null,null,
null):Il(r)?r=e.__k[s]=Dl(Wl,{children:r},null,null,null):r.constructor===void 0&&r.__b>0?r=e.__k[s]=Dl(r.type,r.props,r.key,r.ref?r.ref:null,r.__v):e.__k[s]=r,a=s+p,r.__=e,r.__b=e.__b+1,c=null,(u=r.__i=
Ef(r,n,a,g))!=-1&&(g--,(c=n[u])&&(c.__u|=2)),c==null||c.__v==null?(u==-1&&(l>$?p--:l<$&&p++),typeof r.type!="function"&&(r.__u|=4)):u!=a&&(u==a-1?p--:u==a+1?p++:(u>a?p--:p++,r.__u|=4))):e.__k[s]=null;
if(g)for(s=0;s<$;s++)(c=n[s])!=null&&(2&c.__u)==0&&(c.__e==o&&(o=Kn(c)),Xi(c,c));return o}function Qi(e,t,n){var o,l;if(typeof e.type=="function"){for(o=e.__k,l=0;o&&l<o.length;l++)o[l]&&(o[l].__=e,t=
Qi(o[l],t,n));return t}e.__e!=t&&(t&&e.type&&!t.parentNode&&(t=Kn(e)),t=n.insertBefore(e.__e,t||null));do t=t&&t.nextSibling;while(t!=null&&t.nodeType==8);return t}function Ef(e,t,n,o){var l,s,r,c=e.key,a=e.type,u=t[n],$=u!=null&&(2&u.__u)==0;if(u===null&&c==null||$&&c==u.key&&a==u.type)return n;if(o>($?1:0)){for(l=n-1,s=n+1;l>=0||s<t.length;)if((u=t[r=l>=0?l--:
s++])!=null&&(2&u.__u)==0&&c==u.key&&a==u.type)return r}return-1}function Ii(e,t,n){t[0]=="-"?e.setProperty(t,n??""):e[t]=n==null?"":typeof n!="number"||Sf.test(t)?n:n+"px"}function Ll(e,t,n,o,l){var s,
r;e:if(t=="style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&(e.style.cssText=o=""),o)for(t in o)n&&t in n||Ii(e.style,t,"");if(n)for(t in n)o&&n[t]==o[t]||Ii(e.style,t,n[t])}else if(t[0]==
"o"&&t[1]=="n")s=t!=(t=t.replace(Ui,"$1")),r=t.toLowerCase(),t=r in e||t=="onFocusOut"||t=="onFocusIn"?r.slice(2):t.slice(2),e.l||(e.l={}),e.l[t+s]=n,n?o?n[al]=o[al]:(n[al]=Xs,e.addEventListener(t,s?Zs:
Ys,s)):e.removeEventListener(t,s?Zs:Ys,s);else{if(l=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="href"&&t!="list"&&t!="form"&&
t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{e[t]=n??"";break e}catch{}typeof n=="function"||(n==null||n===!1&&t[4]!="-"?e.removeAttribute(t):e.setAttribute(
t,t=="popover"&&n==1?"":n))}}function Wi(e){return function(t){if(this.l){var n=this.l[t.type+e];if(t[Ol]==null)t[Ol]=Xs++;else if(t[Ol]<n[al])return;return n(Me.event?Me.event(t):t)}}}function nr(e,t,n,o,l,s,r,c,a,u){
var $,g,p,_,k,S,A,P,y,R,M,N,C,K,G,ee,B=t.type;if(t.constructor!==void 0)return null;128&n.__u&&(a=!!(32&n.__u),s=[c=t.__e=n.__e]),($=Me.__b)&&$(t);e:if(typeof B=="function"){g=r.length;try{if(y=t.props,
R=B.prototype&&B.prototype.render,M=($=B.contextType)&&o[$.__c],N=$?M?M.props.value:$.__:o,n.__c?P=(p=t.__c=n.__c).__=p.__E:(R?t.__c=p=new B(y,N):(t.__c=p=new Rl(y,N),p.constructor=B,p.render=Af),M&&M.
sub(p),p.state||(p.state={}),p.__n=o,_=p.__d=!0,p.__h=[],p._sb=[]),R&&p.__s==null&&(p.__s=p.state),R&&B.getDerivedStateFromProps!=null&&(p.__s==p.state&&(p.__s=vn({},p.__s)),vn(p.__s,B.getDerivedStateFromProps(
y,p.__s))),k=p.props,S=p.state,p.__v=t,_)R&&B.getDerivedStateFromProps==null&&p.componentWillMount!=null&&p.componentWillMount(),R&&p.componentDidMount!=null&&p.__h.push(p.componentDidMount);else{if(R&&
B.getDerivedStateFromProps==null&&y!==k&&p.componentWillReceiveProps!=null&&p.componentWillReceiveProps(y,N),t.__v==n.__v||!p.__e&&p.shouldComponentUpdate!=null&&p.shouldComponentUpdate(y,p.__s,N)===!1){
t.__v!=n.__v&&(p.props=y,p.state=p.__s,p.__d=!1),t.__e=n.__e,t.__k=n.__k,t.__k.some(function(E){E&&(E.__=t)}),Fl.push.apply(p.__h,p._sb),p._sb=[],p.__h.length&&r.push(p),c=Kn(n);break e}p.componentWillUpdate!=
null&&p.componentWillUpdate(y,p.__s,N),R&&p.componentDidUpdate!=null&&p.__h.push(function(){p.componentDidUpdate(k,S,A)})}if(p.context=N,p.props=y,p.__P=e,p.__e=!1,C=Me.__r,K=0,R)p.state=p.__s,p.__d=!1,
C&&C(t),$=p.render(p.props,p.state,p.context),Fl.push.apply(p.__h,p._sb),p._sb=[];else do p.__d=!1,C&&C(t),$=p.render(p.props,p.state,p.context),p.state=p.__s;while(p.__d&&++K<25);p.state=p.__s,p.getChildContext!=
null&&(o=vn(vn({},o),p.getChildContext())),R&&!_&&p.getSnapshotBeforeUpdate!=null&&(A=p.getSnapshotBeforeUpdate(k,S)),G=$!=null&&$.type===Wl&&$.key==null?Zi($.props.children):$,c=Ji(e,Il(G)?G:[G],t,n,
o,l,s,r,c,a,u),p.base=t.__e,t.__u&=-161,p.__h.length&&r.push(p),P&&(p.__E=p.__=null)}catch(E){if(r.length=g,t.__v=null,a||s!=null){if(E.then){for(t.__u|=a?160:128;c&&c.nodeType==8&&c.nextSibling;)c=c.
nextSibling;s!=null&&(s[s.indexOf(c)]=null),t.__e=c}else if(s!=null)for(ee=s.length;ee--;)er(s[ee])}else t.__e=n.__e;t.__k==null&&(t.__k=n.__k||[]),E.then||Ki(t),Me.__e(E,t,n)}}else s==null&&t.__v==n.
__v?(t.__k=n.__k,t.__e=n.__e):c=t.__e=Cf(n.__e,t,n,o,l,s,r,a,u);return($=Me.diffed)&&$(t),128&t.__u?void 0:c}function Ki(e){e&&(e.__c&&(e.__c.__e=!0),e.__k&&e.__k.some(Ki))}function Yi(e,t,n){for(var o=0;o<
n.length;o++)or(n[o],n[++o],n[++o]);Me.__c&&Me.__c(t,e),e.some(function(l){try{e=l.__h,l.__h=[],e.some(function(s){s.call(l)})}catch(s){Me.__e(s,l.__v)}})}function Zi(e){return typeof e!="object"||e==
null||e.__b>0?e:Il(e)?e.map(Zi):e.constructor!==void 0?null:vn({},e)}function Cf(e,t,n,o,l,s,r,c,a){var u,$,g,p,_,k,S,A=n.props||ql,P=t.props,y=t.type;if(y=="svg"?l="http://www.w3.org/2000/svg":y=="ma\
th"?l="http://www.w3.org/1998/Math/MathML":l||(l="http://www.w3.org/1999/xhtml"),s!=null){for(u=0;u<s.length;u++)if((_=s[u])&&"setAttribute"in _==!!y&&(y?_.localName==y:_.nodeType==3)){e=_,s[u]=null;break}}
if(e==null){if(y==null)return document.createTextNode(P);e=document.createElementNS(l,y,P.is&&P),c&&(Me.__m&&Me.__m(t,s),c=!1),s=null}if(y==null)A===P||c&&e.data==P||(e.data=P);else{if(s=y=="textarea"&&
P.defaultValue!=null?null:s&&jl.call(e.childNodes),!c&&s!=null)for(A={},u=0;u<e.attributes.length;u++)A[(_=e.attributes[u]).name]=_.value;for(u in A)_=A[u],u=="dangerouslySetInnerHTML"?g=_:u=="childre\
n"||u in P||u=="value"&&"defaultValue"in P||u=="checked"&&"defaultChecked"in P||Ll(e,u,null,_,l);for(u in P)_=P[u],u=="children"?p=_:u=="dangerouslySetInnerHTML"?$=_:u=="value"?k=_:u=="checked"?S=_:c&&
typeof _!="function"||A[u]===_||Ll(e,u,_,A[u],l);if($)c||g&&($.__html==g.__html||$.__html==e.innerHTML)||(e.innerHTML=$.__html),t.__k=[];else if(g&&(e.innerHTML=""),Ji(t.type=="template"?e.content:e,Il(
p)?p:[p],t,n,o,y=="foreignObject"?"http://www.w3.org/1999/xhtml":l,s,r,s?s[0]:n.__k&&Kn(n,0),c,a),s!=null)for(u=s.length;u--;)er(s[u]);c&&y!="textarea"||(u="value",y=="progress"&&k==null?e.removeAttribute(
"value"):k!=null&&(k!==e[u]||y=="progress"&&!k||y=="option"&&k!=A[u])&&Ll(e,u,k,A[u],l),u="checked",S!=null&&S!=e[u]&&Ll(e,u,S,A[u],l))}return e}function or(e,t,n){try{if(typeof e=="function"){var o=typeof e.
__u=="function";o&&e.__u(),o&&t==null||(e.__u=e(t))}else e.current=t}catch(l){Me.__e(l,n)}}function Xi(e,t,n){var o,l;if(Me.unmount&&Me.unmount(e),(o=e.ref)&&(o.current&&o.current!=e.__e||or(o,null,t)),
(o=e.__c)!=null){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(s){Me.__e(s,t)}o.base=o.__P=o.__n=null}if(o=e.__k)for(l=0;l<o.length;l++)o[l]&&Xi(o[l],t,n||typeof e.type!="function");n||
er(e.__e),e.__c=e.__=e.__e=void 0}function Af(e,t,n){return this.constructor(e,n)}function ea(e,t,n){var o,l,s,r;t==document&&(t=document.documentElement),Me.__&&Me.__(e,t),l=(o=typeof n=="function")?
null:n&&n.__k||t.__k,s=[],r=[],nr(t,e=(!o&&n||t).__k=tr(Wl,null,[e]),l||ql,ql,t.namespaceURI,!o&&n?[n]:l?null:t.firstChild?jl.call(t.childNodes):null,s,!o&&n?n:l?l.__e:t.firstChild,o,r),Yi(s,e,r),e.props.
children=null}jl=Fl.slice,Me={__e:function(e,t,n,o){for(var l,s,r;t=t.__;)if((l=t.__c)&&!l.__)try{if((s=l.constructor)&&s.getDerivedStateFromError!=null&&(l.setState(s.getDerivedStateFromError(e)),r=l.__d),l.componentDidCatch!=
null&&(l.componentDidCatch(e,o||{}),r=l.__d),r)return l.__E=l}catch(c){e=c}throw e}},zi=0,kf=function(e){return e!=null&&e.constructor===void 0},Rl.prototype.setState=function(e,t){var n;n=this.__s!=null&&
this.__s!=this.state?this.__s:this.__s=vn({},this.state),typeof e=="function"&&(e=e(vn({},n),this.props)),e&&vn(n,e),e!=null&&this.__v&&(t&&this._sb.push(t),ji(this))},Rl.prototype.forceUpdate=function(e){
this.__v&&(this.__e=!0,e&&this.__h.push(e),ji(this))},Rl.prototype.render=Wl,Nn=[],Bi=typeof Promise=="function"?Promise.prototype.then.bind(Promise.resolve()):setTimeout,Vi=function(e,t){return e.__v.
__b-t.__v.__b},Hl.__r=0,Ks=Math.random().toString(8),Ol="__d"+Ks,al="__a"+Ks,Ui=/(PointerCapture)$|Capture$/i,Xs=0,Ys=Wi(!1),Zs=Wi(!0),xf=0;var Yn,Re,lr,ta,Bl=0,ca=[],Ve=Me,na=Ve.__b,oa=Ve.__r,la=Ve.diffed,sa=Ve.__c,ra=Ve.unmount,ia=Ve.__;function cl(e,t){Ve.__h&&Ve.__h(Re,e,Bl||t),Bl=0;var n=Re.__H||(Re.__H={__:[],__h:[]});return e>=n.__.
length&&n.__.push({}),n.__[e]}function ne(e){return Bl=1,Pf(fa,e)}function Pf(e,t,n){var o=cl(Yn++,2);if(o.t=e,!o.__c&&(o.__=[n?n(t):fa(void 0,t),function(c){var a=o.__N?o.__N[0]:o.__[0],u=o.t(a,c);a!==
u&&(o.__N=[u,o.__[1]],o.__c.setState({}))}],o.__c=Re,!Re.__f)){var l=function(c,a,u){if(!o.__c.__H)return!0;var $=!1,g=o.__c.props!==c;if(o.__c.__H.__.some(function(_){if(_.__N){$=!0;var k=_.__[0];_.__=
_.__N,_.__N=void 0,k!==_.__[0]&&(g=!0)}}),s){var p=s.call(this,c,a,u);return $?p||g:p}return!$||g};Re.__f=!0;var s=Re.shouldComponentUpdate,r=Re.componentWillUpdate;Re.componentWillUpdate=function(c,a,u){
if(this.__e){var $=s;s=void 0,l(c,a,u),s=$}r&&r.call(this,c,a,u)},Re.shouldComponentUpdate=l}return o.__N||o.__}function Ct(e,t){var n=cl(Yn++,3);!Ve.__s&&rr(n.__H,t)&&(n.__=e,n.u=t,Re.__H.__h.push(n))}
function Be(e,t){var n=cl(Yn++,4);!Ve.__s&&rr(n.__H,t)&&(n.__=e,n.u=t,Re.__h.push(n))}function Ae(e){return Bl=5,on(function(){return{current:e}},[])}function on(e,t){var n=cl(Yn++,7);return rr(n.__H,t)&&(n.__=e(),n.__H=t,n.__h=e),n.__}function ua(e){var t=cl(Yn++,10),n=ne();return t.__=e,Re.componentDidCatch||(Re.componentDidCatch=function(o,l){t.__&&t.__(o,l),n[1](o)}),[n[0],function(){n[1](void 0)}]}function Nf(){for(var e;e=ca.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(zl),t.__h.some(sr),t.__h=[]}catch(n){t.__h=[],Ve.__e(n,e.__v)}}}Ve.__b=function(e){Re=null,na&&na(e)},Ve.__=function(e,t){
e&&t.__k&&t.__k.__m&&(e.__m=t.__k.__m),ia&&ia(e,t)},Ve.__r=function(e){oa&&oa(e),Yn=0;var t=(Re=e.__c).__H;t&&(lr===Re?(t.__h=[],Re.__h=[],t.__.some(function(n){n.__N&&(n.__=n.__N),n.u=n.__N=void 0})):
(t.__h.some(zl),t.__h.some(sr),t.__h=[],Yn=0)),lr=Re},Ve.diffed=function(e){la&&la(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&(ca.push(t)!==1&&ta===Ve.requestAnimationFrame||((ta=Ve.requestAnimationFrame)||
Lf)(Nf)),t.__H.__.some(function(n){n.u&&(n.__H=n.u,n.u=void 0)})),lr=Re=null},Ve.__c=function(e,t){t.some(function(n){try{n.__h.some(zl),n.__h=n.__h.filter(function(o){return!o.__||sr(o)})}catch(o){t.
some(function(l){l.__h&&(l.__h=[])}),t=[],Ve.__e(o,n.__v)}}),sa&&sa(e,t)},Ve.unmount=function(e){ra&&ra(e);var t,n=e.__c;n&&n.__H&&(n.__H.__.some(function(o){try{zl(o)}catch(l){t=l}}),n.__H=void 0,t&&
Ve.__e(t,n.__v))};var aa=typeof requestAnimationFrame=="function";function Lf(e){var t,n=function(){clearTimeout(o),aa&&cancelAnimationFrame(t),setTimeout(e)},o=setTimeout(n,35);aa&&(t=requestAnimationFrame(
n))}function zl(e){var t=Re,n=e.__c;typeof n=="function"&&(e.__c=void 0,n()),Re=t}function sr(e){var t=Re;e.__c=e.__(),Re=t}function rr(e,t){return!e||e.length!==t.length||t.some(function(n,o){return n!==
e[o]})}function fa(e,t){return typeof t=="function"?t(e):t}var da=new URL("../../api/v1/",import.meta.url),ir=`pogod ${da.pathname}`,Of=1e4,Xn=new EventTarget,Pe={name:"",role:"",session:!1,tokens:!1},Zn=class extends Error{constructor(t,n,o=0){super(n),this.
status=t,this.count=o}};function ft(e){return e instanceof Zn?e:new Zn(0,String(e))}function Ul(){return Pe.role==="read"||xt()}function xt(){return Pe.role==="operate"||Pe.role==="admin"}function je(e,t){
let o=Object.entries(t).filter(([,l])=>l!==void 0&&l!=="").map(([l,s])=>`${l}=${encodeURIComponent(String(s))}`).join("&");return o?`${e}?${o}`:e}function Je(...e){return e.map(encodeURIComponent).join(
"/")}function Ln(e,t){let n=AbortSignal.timeout(Of);return ar("GET",e,{signal:t?AbortSignal.any([t,n]):n})}async function $t(e,t,n){let o={body:n&&JSON.stringify(n)};try{return await ar(e,t,o)}catch(l){
if(ft(l).status!==419)throw l;return await fr(),ar(e,t,o)}}function Gl(){Xn.dispatchEvent(new Event("change"))}async function ar(e,t,n){if(/\/\.\.?(?:[/?]|$)/.test(t))throw new Zn(400,'A browser canno\
t ask for the names "." and "..".');let o=new Headers({Accept:"application/json"}),l=cr();l&&o.set("Authorization",`Bearer ${l}`),e!=="GET"&&(o.set("Content-Type","application/json"),Pe.csrf_token&&o.
set("X-CSRF-TOKEN",Pe.csrf_token));let s;try{s=await fetch(new URL(t,da),{...n,method:e,headers:o})}catch{let a=e==="GET"?"":" The change may have been made: look before you try again.";throw new Zn(0,
`The node does not answer.${a}`)}let r=await s.json().catch(()=>{});if(s.ok&&(r!==void 0||s.status===204))return r;[401,403].includes(s.status)&&t!=="session"&&Xn.dispatchEvent(new Event("refused"));let c=r?.
detail??r?.message??`The answer (${s.status}) is not one of pogod's.`;throw new Zn(s.status,c,r?.count)}var Vl="";function cr(){try{return localStorage.getItem(ir)??Vl}catch{return Vl}}function ur(e){
Vl="";try{e?localStorage.setItem(ir,e):localStorage.removeItem(ir)}catch{Vl=e}}async function fr(){let e=cr();try{Pe=await Ln("session")}catch(t){if(ft(t).status!==401||!e)throw t;cr()===e&&ur(""),Pe=
await Ln("session")}return Pe}async function pa(e){let t=await $t("POST","session",e);ur(t.secret)}async function ma(){try{await $t("DELETE","session")}finally{ur("")}}function D(e,t={}){return je(`#/${e}`,t)}function At({queue:e,id:t}){return D("job",{queue:e,id:t})}function dr(){let[,e="",t=""]=/^#\/([^?]*)\??(.*)$/.exec(location.hash)??[];return{view:e,params:Object.
fromEntries(new URLSearchParams(t))}}function Ie(e){let{view:t,params:n}=dr();return D(t,{...n,...e})}function Jl(e){location.hash=e}function eo(e){location.replace(e)}function ha(){let[e,t]=ne(dr);return Ct(
()=>{let n=()=>t(dr());return addEventListener("hashchange",n),n(),()=>removeEventListener("hashchange",n)},[]),e}function ul(e){let t;return()=>t??=e()}var Df=ul(()=>new Intl.NumberFormat("en")),Rf=ul(()=>new Intl.NumberFormat("en",{notation:"compact",maximumSignificantDigits:3})),qf=ul(()=>new Intl.DateTimeFormat(
"en-GB",{day:"numeric",month:"short",hour:"2-digit",minute:"2-digit",second:"2-digit"})),Ff=ul(()=>new Intl.DateTimeFormat("en-GB",{hour:"2-digit",minute:"2-digit"})),Hf=ul(()=>new Intl.DateTimeFormat(
"en-GB",{weekday:"short",day:"numeric"})),qe="\u2013",z=e=>Df().format(e),to=e=>Rf().format(e);function Pt(e){return e===null?qe:e>0&&e<.01?"<0.01":e>=100?z(Math.round(e)):String(Number(e.toFixed(e>=10?
1:2)))}function ie(e,t,n=`${t}s`){return`${z(e)} ${e===1?t:n}`}function ln(e){let t=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4);return`${Pt(e/1024**t)} ${["B","KiB","MiB","GiB","TiB"][t]}`}function mr(e){
return e>0&&e<.01?"<1%":`${Math.floor(e*100+1e-9)}%`}function Ue(e){return e===null?qe:e<.001?"<1 ms":e<.9995?`${Pt(Math.round(e*1e4)/10)} ms`:e<59.95?`${Pt(Math.round(e*10)/10)} s`:On(Math.round(e))}
function On(e){let t=Math.max(Math.floor(e),0),n=(o,l,s,r)=>{let c=Math.floor(t%o/s);return`${Math.floor(t/o)} ${l}${c&&t<10*o?` ${c} ${r}`:""}`};return t<60?`${t} s`:t<3600?n(60,"min",1,"s"):t<86400?
n(3600,"h",60,"min"):n(86400,"d",3600,"h")}var pr=0;function $a(e){let t=Date.parse(e)-Date.now();Math.abs(t-pr)>3e3&&(pr=t)}var no=()=>(Date.now()+pr)/1e3,dt=e=>Date.parse(e)/1e3,Ft=e=>On(no()-dt(e));
function Ql(e){let t=no()-dt(e);return Math.abs(t)<1?t>0?"just now":"now":t>0?`${On(t).split(" ",2).join(" ")} ago`:`in ${On(t>-60?-t:Math.floor(-t/60)*60)}`}var Ht=e=>qf().format(e*1e3),fl=e=>Ff().format(
e*1e3),ga=e=>Hf().format(e*1e3);function we(e){let t=/^(?!pogo)[a-z]+[ ,]/.test(e)?e[0].toUpperCase()+e.slice(1):e;return/[.!?]$/.test(t)||!t?t:`${t}.`}function Dn(e){return e.split(`
`,1)[0].replace(/^Laravel: /,"").replace(/ in \/\S*\/(?=[^/\s]+:\d+$)/," in ")}function _a(e){let t=e.search(/^[\w\\]+(?:: .*)? in \S+:\d+\nStack trace:\n#0 /m);return t<0?{output:e,reason:""}:{output:e.
slice(0,t),reason:e.slice(t)}}var oo={ready:"Ready",delayed:"Delayed",reserved:"Running",failed:"Failed",completed:"Completed"};var Fe=2e3,pt=5e3,gt=15e3;function hr(e,t){let n=new AbortController,o=0;async function l(c){clearTimeout(o),n.abort();let{signal:a}=n=new AbortController;(c||!document.hidden)&&await e(a,c),a.aborted||
(o=setTimeout(l,t,!1))}let s=()=>l(!0),r=()=>document.hidden||l(!1);return Xn.addEventListener("change",s),document.addEventListener("visibilitychange",r),l(!0),()=>{clearTimeout(o),n.abort(),Xn.removeEventListener(
"change",s),document.removeEventListener("visibilitychange",r)}}var jf=0;function $r(e){Be(()=>{let t=n=>document.querySelector("main")?.setAttribute("aria-busy",String((jf+=n)>0));return t(Number(e)),
()=>t(-Number(e))},[e])}function Y(e,t){let[n,o]=ne({});return $r(e!==""&&n.path!==e),Be(()=>{if(e)return hr(async l=>{try{let s=await Ln(e,l);l.aborted||o({path:e,data:s})}catch(s){if(l.aborted)return;
let r=ft(s);o(c=>({path:e,data:c.path===e?c.data:void 0,problem:r}))}},t)},[e,t]),e?n:{}}function ba(){let[,e]=ne(0);Be(()=>{let t=setInterval(()=>document.hidden||e(n=>n+1),1e3);return()=>clearInterval(
t)},[])}function Kl(e){return e?matchMedia("(hover: hover)").matches&&e.matches(":hover")||!!e.querySelector(":focus-visible"):!1}var ya=function(e,t,n,o){var l;t[0]=0;for(var s=1;s<t.length;s++){var r=t[s++],c=t[s]?(t[0]|=r?1:2,n[t[s++]]):t[++s];r===3?o[0]=c:r===4?o[1]=Object.assign(o[1]||{},c):r===5?(o[1]=o[1]||{})[t[++s]]=c:r===
6?o[1][t[++s]]+=c+"":r?(l=e.apply(c,ya(e,c,n,["",null])),o.push(l),c[0]?t[0]|=2:(t[s-2]=0,t[s]=l)):o.push(c)}return o},wa=new Map;function va(e){var t=wa.get(this);return t||(t=new Map,wa.set(this,t)),
(t=ya(this,t.get(e)||(t.set(e,t=(function(n){for(var o,l,s=1,r="",c="",a=[0],u=function(p){s===1&&(p||(r=r.replace(/^\s*\n\s*|\s*\n\s*$/g,"")))?a.push(0,p,r):s===3&&(p||r)?(a.push(3,p,r),s=2):s===2&&r===
"..."&&p?a.push(4,p,0):s===2&&r&&!p?a.push(5,0,!0,r):s>=5&&((r||!p&&s===5)&&(a.push(s,0,r,l),s=6),p&&(a.push(s,p,0,l),s=6)),r=""},$=0;$<n.length;$++){$&&(s===1&&u(),u($));for(var g=0;g<n[$].length;g++)
o=n[$][g],s===1?o==="<"?(u(),a=[a],s=3):r+=o:s===4?r==="--"&&o===">"?(s=1,r=""):r=o+r[0]:c?o===c?c="":r+=o:o==='"'||o==="'"?c=o:o===">"?(u(),s=1):s&&(o==="="?(s=5,l=r,r=""):o==="/"&&(s<5||n[$][g+1]===
">")?(u(),s===3&&(a=a[0]),s=a,(a=a[0]).push(2,0,s),s=0):o===" "||o==="	"||o===`
`||o==="\r"?(u(),s=2):r+=o),s===3&&r==="!--"&&(s=4,a=a[0])}return u(),a})(e)),t),arguments,[])).length>1?t:t[0]}var d=va.bind(tr);var If={overview:"M1.5 8.5h3l2-5.5 3 10 2-4.5h3",queues:"M2.5 4h11M2.5 8h8M2.5 12h5",jobs:"M2.5 3.5h11v9h-11zM5.5 8l2 2 3-4",names:"M2.5 2.5h5l6 6-5 5-6-6zM5.5 5.5h.01",batches:"M8 2l6 3-6 3-6-3zM2 8l\
6 3 6-3M2 11l6 3 6-3",schedules:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 5v3l2 1.5",locks:"M3.5 7h9v6.5h-9zM5.5 7V5a2.5 2.5 0 015 0v2M8 9.75v1",workers:"M4 4h8v8H4zM6.5 1.5V4M9.5 1.5V4M6.5 12v2.5M9.5 12v2.5M\
1.5 6.5H4M1.5 9.5H4M12 6.5h2.5M12 9.5h2.5",channels:"M8 8h.01M5.5 5.5a3.5 3.5 0 000 5M10.5 5.5a3.5 3.5 0 010 5M3.4 3.4a6.5 6.5 0 000 9.2M12.6 3.4a6.5 6.5 0 010 9.2",cluster:"M2.5 2.5h11v4.5h-11zM2.5 9\
h11v4.5h-11zM5 4.75h.01M5 11.25h.01",good:"M8 2a6 6 0 100 12A6 6 0 008 2zM5.5 8.2l1.8 1.8 3.2-3.8",warn:"M8 2.2l6.3 11H1.7zM8 6.5v3M8 11.4h.01",bad:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 5v3.5M8 10.8h.01",
calm:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 7.5V11M8 5.2h.01",close:"M4.5 4.5l7 7M11.5 4.5l-7 7",delete:"M3 4.5h10M6.5 4.5v-2h3v2M4.5 4.5l.5 9h6l.5-9",theme:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 2v12M8 6l3-3M8\
 9.5l5-5M8 13l5.8-5.8"};function Nt({name:e}){return d`<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d=${If[e]} /></svg>`}var gr=()=>{},ka=()=>{};function _r(e){ka({content:e})}function xa(){let[e,t]=ne(void 0),[n,o]=ne(void 0),l=Ae(null);[gr,ka]=[t,o],Ct(()=>{let c=e&&!e.bad?setTimeout(t,8e3,void 0):0;return()=>clearTimeout(
c)},[e]);let s=()=>l.current?.close();return Be(()=>(n&&l.current?.showModal(),addEventListener("hashchange",s),()=>removeEventListener("hashchange",s)),[n]),d`<dialog ref=${l} aria-labelledby="question" onClose=${()=>l.
current?.open||o(void 0)}>${n?.content(s)}</dialog>
		<div class="messages" role="status">
			${e&&d`<div class="message ${e.bad?"bad":""}">
				<${Nt} name=${e.bad?"bad":"good"} />
				<span>${e.text} ${e.href&&d`<a href=${e.href}>Show the job</a>`}</span>
				<button class="plain" aria-label="Dismiss" onClick=${()=>t(void 0)}>
					<${Nt} name="close" />
				</button>
			</div>`}
		</div>`}function sn({verb:e,of:t,act:n,ask:o,style:l,children:s}){let[r,c]=ne(!1);if(!xt())return null;async function a(){if(!r){c(!0);try{gr(await n())}catch($){gr({text:we(ft($).message),bad:!0})}
c(!1),Gl()}}let u=$=>d`<h2 id="question">${o?.[0]}</h2>
		<p>${o?.[1]}</p>
		<div class="actions">
			<button onClick=${$}>Keep it</button>
			<button class="danger" onClick=${()=>($(),a())}>${e}</button>
		</div>`;return d`<button class=${l} aria-label=${t&&`${e} ${t}`} title=${s?e:void 0}
			aria-disabled=${r} onClick=${o?()=>_r(u):a}>
		${s??e}
	</button>`}function dl({kind:e,name:t,paused:n,style:o}){return d`<${sn} verb=${n?"Resume":"Pause"} of=${t} act=${async()=>(await $t("POST",Je(e,t,n?"resume":"pause")),{text:n?`Resumed ${t}.`:`Paused\
 ${t}. What runs now will finish.`})} style=${o} />`}function fe({title:e,above:t,badge:n,children:o}){return Ct(()=>{document.title=`${e} \xB7 ${Pe.application?.name??"pogod"}`},[e]),d`<header class="heading">
		<div class="title">
			${t&&d`<a class="above" href=${t[1]}>${t[0]}</a>`}
			<div><h1><bdi>${e}</bdi></h1>${n}</div>
		</div>
		<div class="actions">${o}</div>
	</header>`}function X({title:e,aside:t,children:n}){return d`<section class="card">
		${e&&d`<header><h2>${e}</h2><div class="aside">${t}</div></header>`} ${n}
	</section>`}function ye({label:e,value:t,note:n,href:o,tone:l}){return d`<${o?"a":"div"} class="figure" href=${o}>
		<span class="label">${e}</span>
		<span class="value ${l??""}">${t}</span>
		<span class="note">${n}</span>
	<//>`}function it({tone:e="calm",children:t}){return d`<span class="badge ${e}">${t}</span>`}function ae({title:e,children:t}){return d`<div class="empty"><strong>${e}</strong><p>${t}</p></div>`}function ve({
tone:e,children:t}){return d`<div class="callout ${e}"><${Nt} name=${e} /><div>${t}</div></div>`}function me({of:e}){return e.problem?d`<${ve} tone="bad">${we(e.problem.message)}<//>`:d`<div class="loading"></div>`}
function mt({at:e}){return e?d`<time datetime=${e} title=${Ht(dt(e))}>${Ql(e)}</time>`:qe}function rn({name:e}){let t=/^[\w\\]+$/.test(e)?e.lastIndexOf("\\")+1:0;return d`<bdi><span class="namespace">${e.
slice(0,t)}</span>${e.slice(t)}</bdi>`}function Sa({tags:e}){return e.map(t=>d`<a class="tag" href=${D("jobs",{tag:t})}>${t}</a>`)}function Lo({n:e,href:t,label:n,tone:o}){return e===0?d`<span class="faint">0</span>`:
d`<a class="count ${o??""}" href=${t} aria-label="${z(e)} ${n}">${z(e)}</a>`}function kn({rows:e}){let t=e.filter(([,n])=>n||n===0);return d`<dl class="facts">${t.map(([n,o])=>d`<dt>${n}</dt><dd>${o}</dd>`)}</dl>`}
function Yl({label:e,children:t}){return d`<pre tabindex="0" role="group" aria-label=${e}>${t}</pre>`}function Oo({label:e,options:t,param:n,value:o}){return d`<div class="choice" role="group" aria-label=${e}>
		${t.map(([l,s])=>d`
			<a href=${Ie({[n]:l,from:""})} aria-current=${l===o}>${s}</a>
		`)}
	</div>`}function Qt({label:e,param:t="match",value:n=""}){let[o,l]=ne(n),s=Ae(0);Ct(()=>l(c=>c.trim()===n?c:n),[n]),Ct(()=>()=>clearTimeout(s.current),[]);function r({currentTarget:{value:c}}){l(c),clearTimeout(
s.current),s.current=setTimeout(()=>eo(Ie({[t]:c.trim(),from:""})),150)}return d`<input type="search" aria-label=${e} placeholder=${e} value=${o} onInput=${r} />`}function Zl(e,t=""){return e.toLowerCase().
includes(t.toLowerCase())}var wr=new URL("icon.svg",import.meta.url).href;function Ma({entry:e,overview:t,away:n,onSignOut:o}){let l=Ae(null);Be(()=>{let $=l.current?.querySelector("[aria-current]");l.current?.scrollTo(($?.offsetLeft??
0)-100,0)},[e]);let s=[["","Overview"],["queues","Queues"],["jobs","Jobs",t?.jobs.failed,"failed"],["names","Names"],["batches","Batches"],["schedules","Schedules",t?.schedules.failing_total,"failing"],
["locks","Locks"],["workers","Workers"],["channels","Channels"],["cluster","Cluster",t?.nodes.down.length,"down"]],{application:r}=Pe,c=s.filter(([$])=>$!=="batches"||Pe.batches),a=Pe.name==="anyone"?
t?.node.mode:Pe.name,u=()=>ma().then(o,o);return d`<nav class="navigation" aria-label="Views">
		<a class="brand" href=${D("")}>
			<img src=${wr} alt="" width="24" height="24" />
			<span>${r?.name??"pogod"}</span>
		</a>
		<ul ref=${l}>
			${c.map(([$,g,p,_])=>d`<li>
				<a href=${D($)} aria-current=${$===e?"page":void 0}>
					<${Nt} name=${$||"overview"} />
					${g}
					${!!p&&d`<span class="wrong">${to(p)}<span class="unseen"> ${_}</span></span>`}
				</a>
			</li>`)}
		</ul>
		<div class="about">
			<div class="who">
				${t&&d`<p class="live ${n?"bad":"good"}" title="pogod ${t.node.version}">
					${t.node.name}
				</p>`}
				<p>${a}${Pe.role==="read"&&" \xB7 read only"}</p>
				${r&&/^https?:/.test(r.url)&&d`
					<p><a href=${r.url}>To the application</a></p>
				`}
			</div>
			${Pe.session&&d`<button class="link" onClick=${u}>Sign out</button>`}
			<${Wf} />
		</div>
	</nav>`}var br="pogod theme",yr=matchMedia("(prefers-color-scheme: dark)");function Ta(e){document.documentElement.dataset.theme=e??(yr.matches?"dark":"light"),dispatchEvent(new Event("theme"))}function Ea(e){
try{return e(localStorage)??null}catch{return null}}var Ca=()=>Ta(Ea(e=>e.getItem(br)));yr.addEventListener("change",Ca);Ca();function Wf(){let[,e]=ne(""),t=document.documentElement.dataset.theme==="d\
ark"?"light":"dark";function n(){let o=t==="dark"===yr.matches;Ea(l=>o?l.removeItem(br):l.setItem(br,t)),Ta(t),e(t)}return d`<button class="plain" aria-label="Use ${t} colours" title="Use ${t} colours" onClick=${n}>
		<${Nt} name="theme" />
	</button>`}function Ze({label:e,columns:t,rows:n,id:o,order:l}){let s=t.filter(g=>g!==!1),r=Ae(null),c=Ae(new Map),a=g=>c.current.get(o(g))??c.current.size,u=Kl(r.current)?[...n].sort((g,p)=>a(g)-a(p)):n;c.current=
new Map(u.map((g,p)=>[o(g),p]));let $=s.map(g=>d`
		<th scope="col" class=${g.style} aria-sort=${g.order&&g.order===l?"descending":void 0}>
			${g.order?d`<a href=${Ie({order:g.order})}>${g.title}</a>`:d`<span>${g.title}</span>`}
		</th>
	`);return d`<table aria-label=${e}>
		<thead>
			<tr>${$}</tr>
		</thead>
		<tbody ref=${r}>
			${u.map(g=>d`<tr key=${o(g)}>
				${s.map(p=>d`<td class=${p.style}>${p.cell(g)}</td>`)}
			</tr>`)}
		</tbody>
	</table>`}var _t=50;function Do(e){return/^\d{1,9}$/.test(e.from??"")?Number(e.from):0}function Ro({from:e,total:t}){if(t<=_t&&e===0)return null;let n=Math.min(e+_t,t);return d`<footer>
		<span>${z(Math.min(e+1,n))} to ${z(n)} of ${z(t)}</span>
		<div class="actions">
			${e>0&&d`
				<a class="button" href=${Ie({from:Math.max(e-_t,0)||""})}>Previous</a>
			`}
			${n<t&&d`<a class="button" href=${Ie({from:n})}>Next</a>`}
		</div>
	</footer>`}function Aa({cancelled_at:e,finished_at:t,pending:n,failed:o}){return e?["Cancelled","warn"]:o>0&&n<=o?["Failed","bad"]:t?["Finished","good"]:["Running","accent"]}function zf({batch:{id:e,name:t,cancelled_at:n,
finished_at:o}}){let l=async()=>(await $t("POST",Je("batches",e,"cancel")),{text:"Cancelled the batch."}),s=[`Cancel the batch ${t||e}?`,"Its jobs are still delivered, and can see that it is cancelled\
."];return!n&&!o&&d`
		<${sn} verb="Cancel" of="the batch ${t||e}" style="small" act=${l} ask=${s} />
	`}function Pa({params:e}){let t=Y(Pe.batches?je("batches",{match:e.match,cursor:e.from}):"",pt),{batches:n,next_cursor:o}=t.data??{},l=[{title:"Batch",cell:r=>d`<div class="with-badge">
				<a class="row" href=${D("jobs",{tag:r.tag})}>${r.name||r.id}</a>
				<${it} tone=${Aa(r)[1]}>${Aa(r)[0]}<//>
			</div>`},{title:"Progress",style:"w11 medium",cell:r=>d`<progress aria-label="${r.progress}% done" max="100" value=${r.progress}></progress>`},{title:"Done",style:"number w8",cell:r=>`${z(r.total-r.
pending)} of ${z(r.total)}`},{title:"Failed",style:"number w5",cell:r=>d`<${Lo} n=${r.failed} tone="bad" label="failed"
				href=${D("jobs",{state:"failed",tag:r.tag})} />`},{title:"Created",style:"number w8 small muted",cell:r=>d`<${mt} at=${r.created_at} />`},xt()&&{title:"Actions",style:"buttons w7 small",cell:r=>d`<${zf} batch=${r} />`}];
if(!Pe.batches)return d`<${fe} title="Batches" />
			<${X}>
				<${ae} title="Batches belong to Laravel">
					They show at <code>/pogod</code> of an application that has the table <code>job_batches</code>.
				<//>
			<//>`;let s=e.match?"No batch has such a name":"No batches yet";return d`<${fe} title="Batches"><${Qt} label="Find a batch" value=${e.match} /><//>
		<${X}>
			${!n&&d`<${me} of=${t} />`}
			${n?.length===0&&d`<${ae} title=${s}>
				Dispatch one with <code>Bus::batch()</code>, and watch its progress here.
			<//>`}
			${!!n?.length&&d`
				<${Ze} label="Batches" columns=${l} rows=${n}
					id=${r=>r.id} />
			`}
			${(o||e.from)&&d`<footer>
				<span></span>
				<div class="actions">
					${e.from&&d`<a class="button" href=${Ie({from:""})}>Newest</a>`}
					${o&&d`<a class="button" href=${Ie({from:o})}>Older</a>`}
				</div>
			</footer>`}
		<//>`}var Bf=[{title:"Channel",cell:({name:e})=>d`<bdi title=${e}>${e}</bdi>`},{title:"Kind",style:"w7 small muted",cell:({kind:e})=>e},{title:"Users",style:"number w6 small",cell:({users:e})=>e===null?d`<span class="faint">${qe}</span>`:
z(e)},{title:"Subscribers",style:"number w7",cell:({subscribers:e})=>z(e)}];function Na({params:e}){let t=Y("apps",pt),n=t.data?.apps??[],o=n.find(({id:$})=>$===e.app)??n.at(0),l=Y(o?je(Je("apps",o.id,
"channels"),{match:e.match,limit:100}):"",pt),{channels:s,total:r=0,unanswered:c=[]}=l.data??{},a=e.match?"No channel has such a name":"No channel has a subscriber",u=o&&d`
		<${X} title=${o.id} aside="${ie(o.connections,"connection")} · ${ie(o.channels,"channel")}">
			${!s&&d`<${me} of=${l} />`}
			${s?.length===0&&d`<${ae} title=${a}>
				A channel shows here while a browser is subscribed to it.
			<//>`}
			${!!s?.length&&d`
				<${Ze} label="Channels" columns=${Bf} rows=${s}
					id=${$=>$.name} />
				${r>s.length&&d`<footer>
					The largest ${s.length} of ${z(r)}. Find others by their name.
				</footer>`}
			`}
		<//>
	`;return d`<${fe} title="Channels">
			${o&&d`<${Qt} label="Find a channel" value=${e.match} />`}
			${n.length>1&&d`
				<${Oo} label="App" param="app" value=${o?.id} options=${n.map(({id:$})=>[$,$])} />
			`}
		<//>
		${!t.data&&d`<${me} of=${t} />`}
		${t.data&&!o&&d`<${X}>
			<${ae} title="No WebSocket app">
				Add a <code>[[websocket.app]]</code> to pogod.toml and restart the node.
				Browsers can then connect with any Pusher client.
			<//>
		<//>`}
		${c.length>0&&d`<${ve} tone="warn">
			The sockets of ${c.join(", ")} are not counted.
		<//>`}
		${u}`}var pl=e=>e.name||e.id;function qo(){let{data:e}=Y("nodes",gt*4);return t=>e?.nodes.find(n=>n.id===t)?.name||t}function La(){let e=Y("nodes",Fe),t=e.data?.nodes;return d`<${fe} title="Cluster" />
		${t?d`
			<${Vf} nodes=${t} />
			<div class="nodes">${t.map(n=>d`<${Gf} key=${n.id} node=${n} />`)}</div>
		`:d`<${me} of=${e} />`}`}function Vf({nodes:e}){let t=e.filter(r=>r.voter),n=e.filter(r=>!r.up).map(pl),o=t.filter(r=>r.up).length-(Math.floor(t.length/2)+1);if(e.length===1)return d`<${ve} tone="calm">
			<b>One node.</b> With three, any one may fail. <code>pogod cluster init</code> is the first step.
		<//>`;let l=n.length?`${n.join(", ")} ${n.length>1?"are":"is"} down.`:`All ${e.length} nodes are up.`;if(o<0||!e.some(r=>r.leader))return d`<${ve} tone="bad">
			<b>${l}</b> There is no leader, and nothing can change until most voters reach each other.
		<//>`;let s=o?`${ie(o,n.length?"more voter":"voter")} may fail.`:"It stops if a further voter fails.";return d`<${ve} tone=${n.length?"warn":"good"}>
		<b>${l}</b> ${n.length>0&&"The cluster goes on. "}${s}
	<//>`}var vr=(e,t)=>d`<span class=${e?"bad":""}>${t}</span>`;function Uf(e){return e===null?qe:vr(Math.abs(e)>=1e3,Math.abs(e)<1?"in step":`${Ue(Math.abs(e)/1e3)} ${e>0?"ahead":"behind"}`)}function Gf({
node:e}){let{report:t,up:n}=e,o=e.leader?"Leader":e.voter?"Follower":"No vote",l=d`<${it} tone=${n?e.leader?"accent":"calm":"bad"}>${n?o:"Down"}<//>`,s=t?.storage,r=[["Last heard",!n&&d`<${mt} at=${e.
last_heard_at} />`],["Lag",e.lag?ie(e.lag,"entry","entries"):"none"],["Clock",n&&Uf(e.clock_offset_ms)],["Round trip",n&&!e.self&&Ue(e.round_trip_ms/1e3)],["Free disk",s&&vr(s.low_space,ln(s.disk_free_bytes))],
["Data and log",s&&`${ln(s.file_bytes)} and ${ln(s.log_bytes)}`],["A sync takes",s&&vr(s.slow,s.sync_median_ms?Ue(s.sync_median_ms/1e3):qe)],["Sockets",t?.hub&&z(t.hub.connections)],["Up for",t&&Ft(t.
started_at)],["Version",t?.version],["Address",e.address],["Id",d`<code>${e.id}</code>`]];return d`<${X} title=${d`${pl(e)} ${l}`} aside=${e.self&&"shows this page"}>
		${t?.notes.map(c=>d`<${ve} tone="warn">${we(c)}<//>`)}
		${n&&e.error&&d`<${ve} tone="warn">${we(e.error)}<//>`}
		<${kn} rows=${r} />
	<//>`}function Oa(e){if(!/^(?:[aOCE]:\d+:["{]|s:\d+:")/.test(e))return;let t=new kr(e);try{let n=t.value(0);return t.atEnd()?n:void 0}catch(n){if(n instanceof SyntaxError)return;throw n}}var Jf=new TextDecoder(
"utf-8",{ignoreBOM:!0}),kr=class{#t;#e=0;constructor(t){this.#t=new TextEncoder().encode(t)}atEnd(){return this.#e===this.#t.length}value(t){let n=this.#s(2);if(t>64)throw new SyntaxError("too deep");
switch(n){case"N;":return{kind:"literal",text:"null"};case"b:":return{kind:"literal",text:String(this.#o(";")==="1")};case"i:":case"d:":return{kind:"literal",text:this.#o(";")};case"r:":case"R:":return{
kind:"literal",text:`the same as value ${this.#o(";")}`};case"s:":return{kind:"string",text:this.#n('"','";')};case"E:":return{kind:"literal",text:this.#n('"','";').replace(":","::")};case"a:":{let o=this.#r(
t);return{kind:o.every(([l],s)=>l===String(s))?"list":"object",text:"",members:o}}case"O:":return{kind:"object",text:this.#n('"','":'),members:this.#r(t)};case"C:":return{kind:"object",text:this.#n('"',
'":'),members:[["data",{kind:"string",text:this.#n("{","}")}]]}}throw new SyntaxError("an unknown type")}#r(t){let n=this.#i();this.#l("{");let o=[];for(;o.length<n;){let l=this.value(t+1).text;o.push(
[l.startsWith("\0")?l.slice(l.lastIndexOf("\0")+1):l,this.value(t+1)])}return this.#l("}"),o}#n(t,n){let o=this.#i();this.#l(t);let l=this.#s(o);return this.#l(n),l}#i(){let t=this.#o(":");if(!/^\d{1,9}$/.
test(t))throw new SyntaxError("no length");return Number(t)}#o(t){let n=this.#s(this.#t.indexOf(t.charCodeAt(0),this.#e)-this.#e);return this.#e++,n}#l(t){if(this.#s(t.length)!==t)throw new SyntaxError(
`no ${t}`)}#s(t){if(t<0||this.#e+t>this.#t.length)throw new SyntaxError("cut off");return Jf.decode(this.#t.subarray(this.#e,this.#e+=t))}};var Da="passw(?:or)?d|passphrase|(?<![a-z])(?:pass|pwd|otp|pin|cv[cv])(?![a-z])|secret|token|credential|authorization|cookie|signature|(?:api|access|private)[-_ ]?key|card[-_ ]?number",Qf=new RegExp(Da,
"i"),Kf=new RegExp(`(?:${Da})[\\w-]{0,32}\\\\*["']?\\s?[=:;]|\\bBearer (?=\\S{16})|://[^/:@\\s]{0,128}:(?=[^/@\\s]{1,256}@)`,"i"),es="\u2022\u2022\u2022\u2022\u2022\u2022",Sr=e=>Qf.test(e);function ts(e){
let t=Kf.exec(e);return t?e.slice(0,t.index+t[0].length)+es:e}function ns(e){return Yf(e)??Oa(e)??{kind:"string",text:e}}function ml(e){return e.kind==="string"?ns(e.text):e}function Yf(e){if(!/^\s*[[{]/.
test(e))return;function t(n,o,l){return typeof o=="string"?{kind:"string",text:o}:typeof o!="object"||o===null?{kind:"literal",text:l?.source??String(o)}:{kind:Array.isArray(o)?"list":"object",text:"",
members:Object.entries(o)}}try{return JSON.parse(e,t)}catch{return}}function Xl(e,t){return e?.members?.find(([n])=>n===t)?.[1]}function Fo({payload:e,attempts:t,max_attempts:n=0}){let o=/^\{"uuid":.{0,1000}?,"maxTries":(\d+),/.
exec(e)?.[1];return n===Number(o)+1&&t<n?n-1:n}var Zf=new RegExp("^(?:job|connection|queue|delay|afterCommit|middleware|chain\\w+|batchId|messageGroup|deduplicator|tries|timeout|backoff)$");function Ra(e){
let t=ns(e);if(!t.members)return ts(t.text.slice(0,400)).slice(0,200);let n=Xl(Xl(t,"data"),"command"),l=(n?(ml(n).members??[]).filter(([s])=>!Zf.test(s)):t.members).filter(([,s])=>s.text!=="null");return qa(
l,0).slice(0,200)}function qa(e,t){return e.slice(0,8).map(([o,l])=>Sr(o)?`${o}: ${es}`:/^\d+$/.test(o)?xr(ml(l),t):`${o}: ${xr(ml(l),t)}`).join(", ")+(e.length>8?", \u2026":"")}function xr(e,t){let n=r=>r.
slice(r.lastIndexOf("\\")+1);if(!e.members)return ts(e.text.slice(0,400)).slice(0,80);let[o,l]=[Xl(e,"class"),Xl(e,"id")];if(e.text.endsWith("\\ModelIdentifier")&&o&&l)return`${n(o.text)} ${xr(l,t)}`;
if(e.text)return n(e.text);let s=t<2?qa(e.members,t+1):"\u2026";return e.kind==="list"?`[${s}]`:`{${s}}`}var Fa=100,Xf=600;function Mr({value:e,depth:t=0}){let[n,o]=ne(Fa),{members:l}=e;if(!l)return d`<${Ha} value=${e} />`;let s=t<4&&l.length<=24,r=()=>o(n+10*Fa);return d`<ul>
		${l.slice(0,n).map(([c,a])=>d`
			<${ed} name=${c} value=${a} depth=${t} open=${s} />
		`)}
		${l.length>n&&d`<li>
			<button class="link" onClick=${r}>${z(l.length-n)} more</button>
		</li>`}
		${l.length===0&&d`<li class="muted">empty</li>`}
	</ul>`}function ed({name:e,value:t,depth:n,open:o}){let l=on(()=>ml(t),[t]),[s,r]=ne(o&&(n<2||(l.members?.length??0)<=8)),[c,a]=ne(!1),u=d`<bdi class="name">${e}</bdi>`;if(Sr(e)&&!c&&l.text!=="null")
return d`<li>
			${u} ${es} <button class="link" aria-label="Show ${e}" onClick=${()=>a(!0)}>Show</button>
		</li>`;if(!l.members)return d`<li>${u} <${Ha} value=${l} revealed=${c} /></li>`;let $=ie(l.members.length,l.kind==="list"?"item":"key");return l.members.length===0?d`<li>${u} <span class="muted">${l.
text||"empty"}</span></li>`:d`<li>
		<details open=${s} onToggle=${p=>r(p.currentTarget.open)}>
			<summary>${u} <span class="muted">${l.text||$}</span></summary>
			${s&&d`<${Mr} value=${l} depth=${n+1} />`}
		</details>
	</li>`}function Ha({value:{kind:e,text:t},revealed:n=!1}){let[o,l]=ne(!1),s=t.slice(0,Xf),r=o?t:n?s:ts(s);return d`<bdi class=${e}>${r||'""'}</bdi>
		${r!==t&&d`${" "}<button class="link" onClick=${()=>l(!0)}>Show all</button>`}`}var os={ready:"calm",delayed:"calm",reserved:"accent",failed:"bad",completed:"good"};function ls({job:{id:e,queue:t,state:n,stopping:o},inRow:l,onGone:s}){let r=async()=>{let _=await $t("POST",Je("que\
ues",t,"failed",e,"retry"));return s?.(At(_)),{text:"Retried as a new job.",href:s?void 0:At(_)}},c=async()=>(await $t("POST",Je("queues",t,"jobs",e,"run")),{text:"The job is ready, and runs when a pr\
ocess is free."}),a=async()=>{let _=await $t("DELETE",Je("queues",t,n==="failed"?"failed":"jobs",e));return _.stopping||s?.(),{text:_.stopping?"The job was asked to stop.":"Deleted the job."}},u=l?`jo\
b ${e}`:void 0,$=l?"small":"primary",g=n==="reserved"?"Stop":"Delete",p=n==="reserved"?"It is interrupted, and not tried again.":"This cannot be undone.";return d`${n==="failed"&&d`<${sn} verb="Retry" of=${u} style=${$} act=${r} />`}
		${n==="delayed"&&d`<${sn} verb="Run now" of=${u} style=${$} act=${c} />`}
		${n!=="completed"&&!o&&d`
			<${sn} verb=${g} of=${u} style=${l?"plain":""} act=${a}
					ask=${[`${g} job ${e}?`,p]}>
				${l?d`<${Nt} name="delete" />`:void 0}
			<//>
		`}`}var td=65536;function ja({params:{queue:e="",id:t=""}}){let[n,o]=ne(!1),l=Y(Je("queues",e,"jobs",t),n?gt*4:Fe),s=qo(),{data:r,problem:c}=l;if(r&&r.payload.length>td&&!n&&o(!0),!r||c?.status===404){let _=d`<${X}>
			<${ae} title="This job is no longer here">
				It was deleted, retried as a new job, or completed and not kept.
				See <a href=${D("jobs",{queue:e})}>the other jobs of ${e}</a>.
			<//>
		<//>`;return d`<${fe} title="Job ${t}" above=${["Jobs",D("jobs")]} />
			${c?.status===404?_:d`<${me} of=${l} />`}`}let a=D("jobs",{queue:e,state:r.state}),u=[`${oo[r.state]} in ${e}`,a],$=d`<${it} tone=${os[r.state]}>
		${r.stopping?"Stopping":oo[r.state]}
	<//>`,g=location.hash,p=_=>{location.hash===g&&eo(_??a)};return d`<${fe} title=${r.name||`Job ${t}`} above=${u} badge=${$}>
			<${ls} job=${r} onGone=${p} />
		<//>
		<div class="job">
			<${X} title="Time line"><${rd} job=${r} nameOf=${s} /><//>
			<div class="stack">
				<${X} title="Details"><${nd} job=${r} /><//>
				<${od} job=${r} />
			</div>
		</div>`}function nd({job:e}){return d`<${kn} rows=${[["Id",d`<code>${e.id}</code>`],["Retry of",e.original_id!==e.id&&d`<code>${e.original_id}</code>`],["Name",e.name&&d`<a href=${D("name",{name:e.name})}><${rn} name=${e.
name} /></a>`],["Queue",d`<a href=${D("queue",{name:e.queue})}>${e.queue}</a>`],["Tags",e.tags.length>0&&d`<div class="tags"><${Sa} tags=${e.tags} /></div>`],["Priority",e.priority],["Attempts",Fo(e)?
`${e.attempts} of ${Fo(e)}`:e.attempts],["At most once",e.at_most_once&&"yes"],["Time-out",e.timeout&&Ue(e.timeout)],["Back-off",e.backoff?.map(Ue).join(", ")],["Expires",e.expires_at&&d`<${mt} at=${e.
expires_at} />`],["Unique key",e.unique_key]]} />`}function od({job:{payload:e,payload_bytes:t}}){let[n,o]=ne(!1),l=on(()=>ns(e),[e]),s=on(()=>new Blob([e]).size,[e]),r=d`${s<t?`the first ${ln(s)} of ${ln(
t)}`:ln(t)}
		<button class="link" onClick=${()=>o(!n)}>${n?"Show as a tree":"Show as text"}</button>`;return d`<${X} title="Payload" aside=${r}>
		${n?d`<${Yl} label="Payload">${e}<//>`:d`<div class="tree"><${Mr} value=${l} /></div>`}
	<//>`}function ld({origin:e}){if(!e)return null;let{kind:t,name:n}=e;return t==="job"?d`by the job <a href=${At(e)}>${n?d`<${rn} name=${n} />`:e.id}</a>`:t==="schedule"?d`by the schedule <a href=${D(
"schedule",{name:n})}>${n}</a>`:d`${t==="api"?"through the API, by":`by the ${t}`} <code>${n}</code>`}var sd=new Map([["acked",["succeeded","good"]],["failed",["failed","bad"]],["error",["threw an err\
or","bad"]],["timed_out",["timed out","bad"]],["crashed",["crashed its process","bad"]],["released",["was released","warn"]],["unsettled",["ended without an ack","warn"]],["interrupted",["was interrup\
ted","warn"]],["stopped",["was stopped","warn"]]]);function rd({job:e,nameOf:t}){let{history:n,state:o}=e,l=n.at(-1),s=(n[0]?.attempt??1)-1,r=!!l?.reason&&e.reason.startsWith(l.reason.slice(0,200)),c=n.
map((a,u)=>{let $=n[u-1]?.ended_at??(s?void 0:e.pushed_at),g=a===l?{...a,reason:r?e.reason:a.reason,output:e.output||a.output}:a;return d`<${id} key=${u} nameOf=${t} open=${a===l} after=${$}
			attempt=${g} />`});return d`<ol class="timeline">
		<${lo} title="Pushed" at=${e.pushed_at}><p class="muted"><${ld} origin=${e.origin} /></p><//>
		${s>0&&d`<${lo} title="${ie(s,"earlier attempt")}, not kept" />`}
		${c}
		${o==="ready"&&d`<${lo} title="Waits for a free process" tone="accent" />`}
		${o==="delayed"&&d`<${lo} title="Due" at=${e.due_at} tone="accent" />`}
		${o==="reserved"&&d`
			<${lo} title="Attempt ${e.attempts} is running" at=${e.reserved_at} tone="accent">
				<p class="muted">
					for ${Ft(e.reserved_at??e.pushed_at)}, in ${e.worker} on ${t(e.reserved_by)}
				</p>
			<//>
		`}
		${o==="failed"&&d`<${lo} title="Given up" at=${e.ended_at} tone="bad">
			${!r&&d`<${ss} text=${e.reason} open />`}
		<//>`}
	</ol>`}function lo({title:e,at:t,tone:n="calm",children:o}){return d`<li class="event-${n}">
		<header>
			<h3>${e}</h3>
			${t&&d`<span class="muted">${Ht(dt(t))} · <${mt} at=${t} /></span>`}
		</header>
		${o}
	</li>`}function id({attempt:e,after:t,open:n,nameOf:o}){let l=e.outcome==="released"?_a(e.output):void 0,{reason:s,output:r}=l?.reason?l:e,[c,a]=sd.get(l?.reason?"error":e.outcome)??[e.outcome,"calm"],
u=t?dt(e.started_at)-dt(t):0,$=Ue(dt(e.ended_at)-dt(e.started_at));return d`<${lo} title="Attempt ${e.attempt} ${c}" at=${e.started_at} tone=${a}>
		<p class="muted">
			${u>=1&&`began ${On(u)} later, `}ran ${$} in ${e.worker} on ${o(e.node)}
		</p>
		<${ss} text=${s} open=${n} />
		<${Tr} text=${r} open=${n} />
	<//>`}function ss({text:e,open:t}){let[n,...o]=e.replace(/^Laravel: /,"").split(`
`),l=o.join(`
`).replace(/^Stack trace:\n/,"").trimEnd();return d`${n&&d`<p class="why">${n}</p>`}
		${l&&d`<details open=${t}>
			<summary>Stack trace</summary>
			<${Yl} label="Stack trace">${l}<//>
		</details>`}`}function Tr({text:e,open:t}){let n=e.replace(/\x1b\[[\d;]*m/g,"").trimEnd();return n&&d`<details open=${t}>
		<summary>Output</summary>
		<${Yl} label="Output">${n}<//>
	</details>`}function Rn(e){let[t,n]=ne(!1),o=Y(e?je("jobs/reasons",e):"",t?300:pt);return Ct(()=>n(o.data?.complete===!1&&!o.problem),[o.data,o.problem]),o}function qn({polled:e,filter:t,most:n=6}){let[o,l]=ne(!1),
{reasons:s=[],complete:r=!0,other:c=0}=e.data??{},a=[{title:"Reason",cell:({key:$,reason:g})=>d`<a class="row two-lines" title=${Dn(g)}
					href=${D("jobs",{state:"failed",...t,reason:$})}>
				${Dn(g)||"No reason was given"}
			</a>`},{title:"Latest",style:"number w8 medium muted",cell:$=>d`<${mt} at=${$.newest_at} />`},{title:"Jobs",style:"number w6",cell:$=>d`<b class="bad">${z($.count)}</b>`}],u=s.length>n&&d`<button class="link" onClick=${()=>l(
!o)}>
		${o?"Show fewer":`Show all ${ie(s.length,"reason")}`}
	</button>`;return d`<${X} title="Failures by reason" aside=${r?u:"Still counting\u2026"}>
		${!e.data&&d`<${me} of=${e} />`}
		${e.data&&s.length===0&&r&&d`<${ae} title="No failed jobs">
			A job that has used up its attempts is kept here, until you retry or delete it.
		<//>`}
		${s.length>0&&d`
			<${Ze} label="Failures by reason" columns=${a} rows=${o?s:s.slice(0,n)}
				id=${$=>$.key} />
		`}
		${c>0&&d`<footer>And ${ie(c,"job")} with rarer reasons.</footer>`}
	<//>`}var ad={path:"jobs/retry",verb:"Retry",doing:"Retrying",done:"Retried",effect:"Each becomes a new job in its queue."},Ia={path:"jobs/run",verb:"Run",doing:"Making ready",done:"Made ready",effect:"Thei\
r delay ends now."},rs={path:"jobs/delete",verb:"Delete",doing:"Deleting",done:"Deleted",effect:"This cannot be undone.",danger:!0},cd={...rs,verb:"Stop",doing:"Stopping",done:"Stopped",effect:"They a\
re interrupted, and not tried again."},ud=new Map([["failed",[ad,rs]],["delayed",[Ia,rs]],["ready",[rs]],["reserved",[cd]]]);function Wa({filter:e,described:t}){return xt()?ud.get(e.state)?.map(n=>{let o=()=>_r(
l=>d`
			<${dd} deed=${n} filter=${e} described=${t} close=${l} />
		`);return d`<button key=${n.verb} class=${n.danger?"":"primary"} onClick=${o}>
			${n===Ia?"Run all now\u2026":`${n.verb} all\u2026`}
		</button>`}):null}function fd(e){let[t,n]=ne({phase:"counting",matched:0,until:"",share:0,done:0,skipped:0}),o=Ae(!1);async function l(){let c=t;try{for(let a="",u=0;a!==null&&!o.current;){let $=await Ln(
je("jobs/count",{...e,cursor:a}));[a,u]=[$.next_cursor,u+$.scanned],c={...c,matched:c.matched+$.count,until:c.until||($.until??""),share:u/($.total||1)},n({...c,phase:a===null?"asking":"counting"})}}catch(a){
n({...c,phase:"asking",matched:0,problem:ft(a)})}}async function s(c){let a={...t,phase:"acting"},u="";try{for(;u!==null&&!o.current;){n(a);let $=await $t("POST",c.path,{...e,until:a.until,...u&&{cursor:u}});
u=$.next_cursor,a={...a,done:a.done+$.count,skipped:a.skipped+($.skipped??0)}}}catch($){let g=ft($);a={...a,done:a.done+g.count,problem:g}}n({...a,phase:"ended",stopped:u!==null}),Gl()}let r=()=>void(o.
current=!0);return Be(()=>(l(),r),[]),{progress:t,act:s,halt:r}}function dd({deed:e,filter:t,described:n,close:o}){let{progress:l,act:s,halt:r}=fd(t),{phase:c,matched:a,done:u,skipped:$,stopped:g,problem:p}=l,
_=ie(a,"job"),k=c==="asking"&&a>0,S=Ae(null);Be(()=>void(c==="acting"&&S.current?.focus()),[c]);let A={counting:"Counting\u2026",asking:a?`${e.verb} ${_}?`:p?"The jobs could not be counted":"No job ma\
tches",acting:`${e.doing} ${_}\u2026`,ended:`${e.done} ${ie(u,"job")}`}[c],P=$?", or had a unique key that is taken":"",y=u<a?`The other ${ie(a-u,"job")} had changed meanwhile${P}.`:"",R={counting:`${_}\
 so far.`,asking:a?`${e.effect} Jobs that come after this count are left alone.`:"",acting:`${ie(u,"job")} so far. It goes on while this stays open.`,ended:g?`It ended before all ${_} were done.`:y}[c];
return d`<h2 id="question" aria-live="polite">${A}</h2>
		<${kn} rows=${n} />
		<p>${R}</p>
		${c==="counting"&&d`<progress aria-label="Counted" value=${l.share}></progress>`}
		${c==="acting"&&d`<progress aria-label=${e.done} value=${(u+$)/a}></progress>`}
		${p&&d`<${ve} tone="bad">${we(p.message)}<//>`}
		<div class="actions">
			<button ref=${S} onClick=${c==="acting"?r:o}>
				${c==="acting"?"Stop here":k||c==="counting"?"Cancel":"Close"}
			</button>
			${k&&d`<button class=${e.danger?"danger":"primary"} onClick=${()=>s(e)}>
				${e.verb} ${_}
			</button>`}
		</div>`}var pd="uplot",md="u-hz",hd="u-vt",$d="u-title",gd="u-wrap",_d="u-under",bd="u-over",wd="u-axis",io="u-off",yd="u-select",vd="u-cursor-x",kd="u-cursor-y",xd="u-cursor-pt",Sd="u-legend",Md="u-live",Td="\
u-inline",Ed="u-series",Cd="u-marker",za="u-label",Ad="u-value",$l="width",gl="height";var Ba="bottom",Ho="left",Er="right",Vr="#000",Va=Vr+"0",Cr="mousemove",Ua="mousedown",Ar="mouseup",Ga="mouseenter",Ja="mouseleave",Qa="dblclick",Pd="resize",Nd="scroll",Ka="change",fs="dppxchange",Ur="\
--",Uo=typeof window<"u",Dr=Uo?document:null,Io=Uo?window:null,Ld=Uo?navigator:null,he,is;function Rr(){let e=devicePixelRatio;he!=e&&(he=e,is&&Fr(Ka,is,Rr),is=matchMedia(`(min-resolution: ${he-.001}d\
ppx) and (max-resolution: ${he+.001}dppx)`),ao(Ka,is,Rr),Io.dispatchEvent(new CustomEvent(fs)))}function jt(e,t){if(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}function qr(e,t){let n=e.classList;
n.contains(t)&&n.remove(t)}function Ne(e,t,n){e.style[t]=n+"px"}function an(e,t,n,o){let l=Dr.createElement(e);return t!=null&&jt(l,t),n?.insertBefore(l,o),l}function Kt(e,t){return an("div",e,t)}var Ya=new WeakMap;
function _n(e,t,n,o,l){let s="translate("+t+"px,"+n+"px)",r=Ya.get(e);s!=r&&(e.style.transform=s,Ya.set(e,s),t<0||n<0||t>o||n>l?jt(e,io):qr(e,io))}var Za=new WeakMap;function Xa(e,t,n){let o=t+n,l=Za.
get(e);o!=l&&(Za.set(e,o),e.style.background=t,e.style.borderColor=n)}var ec=new WeakMap;function tc(e,t,n,o){let l=t+""+n,s=ec.get(e);l!=s&&(ec.set(e,l),e.style.height=n+"px",e.style.width=t+"px",e.style.
marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/2+"px":0)}var Gr={passive:!0},Od={...Gr,capture:!0};function ao(e,t,n,o){t.addEventListener(e,n,o?Od:Gr)}function Fr(e,t,n,o){t.removeEventListener(e,n,
Gr)}Uo&&Rr();function cn(e,t,n,o){let l;n=n||0,o=o||t.length-1;let s=o<=2147483647;for(;o-n>1;)l=s?n+o>>1:It((n+o)/2),t[l]<e?n=l:o=l;return e-t[n]<=t[o]-e?n:o}function Cc(e){return(n,o,l)=>{let s=-1,r=-1;
for(let c=o;c<=l;c++)if(e(n[c])){s=c;break}for(let c=l;c>=o;c--)if(e(n[c])){r=c;break}return[s,r]}}var Ac=e=>e!=null,Pc=e=>e!=null&&e>0,ms=Cc(Ac),Dd=Cc(Pc);function Rd(e,t,n,o=0,l=!1){let s=l?Dd:ms,r=l?
Pc:Ac;[t,n]=s(e,t,n);let c=e[t],a=e[t];if(t>-1)if(o==1)c=e[t],a=e[n];else if(o==-1)c=e[n],a=e[t];else for(let u=t;u<=n;u++){let $=e[u];r($)&&($<c?c=$:$>a&&(a=$))}return[c??ke,a??-ke]}function hs(e,t,n,o){
let l=lc(e),s=lc(t);e==t&&(l==-1?(e*=n,t/=n):(e/=n,t*=n));let r=n==10?xn:Nc,c=l==1?It:Yt,a=s==1?Yt:It,u=c(r(et(e))),$=a(r(et(t))),g=Wo(n,u),p=Wo(n,$);return n==10&&(u<0&&(g=xe(g,-u)),$<0&&(p=xe(p,-$))),
o||n==2?(e=g*l,t=p*s):(e=Rc(e,g),t=$s(t,p)),[e,t]}function Jr(e,t,n,o){let l=hs(e,t,n,o);return e==0&&(l[0]=0),t==0&&(l[1]=0),l}var Qr=.1,nc={mode:3,pad:Qr},bl={pad:0,soft:null,mode:0},qd={min:bl,max:bl};
function ds(e,t,n,o){return gs(n)?oc(e,t,n):(bl.pad=n,bl.soft=o?0:null,bl.mode=o?3:0,oc(e,t,qd))}function de(e,t){return e??t}function Fd(e,t,n){for(t=de(t,0),n=de(n,e.length-1);t<=n;){if(e[t]!=null)return!0;
t++}return!1}function oc(e,t,n){let o=n.min,l=n.max,s=de(o.pad,0),r=de(l.pad,0),c=de(o.hard,-ke),a=de(l.hard,ke),u=de(o.soft,ke),$=de(l.soft,-ke),g=de(o.mode,0),p=de(l.mode,0),_=t-e,k=xn(_),S=St(et(e),
et(t)),A=xn(S),P=et(A-k);(_<1e-24||P>10)&&(_=0,(e==0||t==0)&&(_=1e-24,g==2&&u!=ke&&(s=0),p==2&&$!=-ke&&(r=0)));let y=_||S||1e3,R=xn(y),M=Wo(10,It(R)),N=y*(_==0?e==0?.1:1:s),C=xe(Rc(e-N,M/10),24),K=e>=
u&&(g==1||g==3&&C<=u||g==2&&C>=u)?u:ke,G=St(c,C<K&&e>=K?K:un(K,C)),ee=y*(_==0?t==0?.1:1:r),B=xe($s(t+ee,M/10),24),E=t<=$&&(p==1||p==3&&B>=$||p==2&&B<=$)?$:-ke,te=un(a,B>E&&t<=E?E:St(E,B));return G==te&&
G==0&&(te=100),[G,te]}var Hd=new Intl.NumberFormat(Uo?Ld.language:"en-US"),Kr=e=>Hd.format(e),Wt=Math,us=Wt.PI,et=Wt.abs,It=Wt.floor,Xe=Wt.round,Yt=Wt.ceil,un=Wt.min,St=Wt.max,Wo=Wt.pow,lc=Wt.sign,xn=Wt.
log10,Nc=Wt.log2,jd=(e,t=1)=>Wt.sinh(e)*t,Pr=(e,t=1)=>Wt.asinh(e/t),ke=1/0;function sc(e){return(xn((e^e>>31)-(e>>31))|0)+1}function Hr(e,t,n){return un(St(e,t),n)}function Lc(e){return typeof e=="fun\
ction"}function se(e){return Lc(e)?e:()=>e}var Id=()=>{},Oc=e=>e,Dc=(e,t)=>t,Wd=e=>null,rc=e=>!0,ic=(e,t)=>e==t,zd=/\.\d*?(?=9{6,}|0{6,})/gm,co=e=>{if(Fc(e)||Hn.has(e))return e;let t=`${e}`,n=t.match(
zd);if(n==null)return e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[l,s]=t.split("e");return+`${co(l)}e${s}`}return xe(e,o)};function so(e,t){return co(xe(co(e/t))*t)}function $s(e,t){return co(Yt(
co(e/t))*t)}function Rc(e,t){return co(It(co(e/t))*t)}function xe(e,t=0){if(Fc(e))return e;let n=10**t,o=e*n*(1+Number.EPSILON);return Xe(o)/n}var Hn=new Map;function qc(e){return((""+e).split(".")[1]||
"").length}function yl(e,t,n,o){let l=[],s=o.map(qc);for(let r=t;r<n;r++){let c=et(r),a=xe(Wo(e,r),c);for(let u=0;u<o.length;u++){let $=e==10?+`${o[u]}e${r}`:o[u]*a,g=(r>=0?0:c)+(r>=s[u]?0:s[u]),p=e==
10?$:xe($,g);l.push(p),Hn.set(p,g)}}return l}var wl={},Yr=[],zo=[null,null],Fn=Array.isArray,Fc=Number.isInteger,Bd=e=>e===void 0;function ac(e){return typeof e=="string"}function gs(e){let t=!1;if(e!=
null){let n=e.constructor;t=n==null||n==Object}return t}function Vd(e){return e!=null&&typeof e=="object"}var Ud=Object.getPrototypeOf(Uint8Array),Hc="__proto__";function Bo(e,t=gs){let n;if(Fn(e)){let o=e.
find(l=>l!=null);if(Fn(o)||t(o)){n=Array(e.length);for(let l=0;l<e.length;l++)n[l]=Bo(e[l],t)}else n=e.slice()}else if(e instanceof Ud)n=e.slice();else if(t(e)){n={};for(let o in e)o!=Hc&&(n[o]=Bo(e[o],
t))}else n=e;return n}function Qe(e){let t=arguments;for(let n=1;n<t.length;n++){let o=t[n];for(let l in o)l!=Hc&&(gs(e[l])?Qe(e[l],Bo(o[l])):e[l]=Bo(o[l]))}return e}var Gd=0,Jd=1,Qd=2;function Kd(e,t,n){
for(let o=0,l,s=-1;o<t.length;o++){let r=t[o];if(r>s){for(l=r-1;l>=0&&e[l]==null;)e[l--]=null;for(l=r+1;l<n&&e[l]==null;)e[s=l++]=null}}}function Yd(e,t){if(ep(e)){let r=e[0].slice();for(let c=1;c<e.length;c++)
r.push(...e[c].slice(1));return tp(r[0])||(r=Xd(r)),r}let n=new Set;for(let r=0;r<e.length;r++){let a=e[r][0],u=a.length;for(let $=0;$<u;$++)n.add(a[$])}let o=[Array.from(n).sort((r,c)=>r-c)],l=o[0].length,
s=new Map;for(let r=0;r<l;r++)s.set(o[0][r],r);for(let r=0;r<e.length;r++){let c=e[r],a=c[0];for(let u=1;u<c.length;u++){let $=c[u],g=Array(l).fill(void 0),p=t?t[r][u]:Jd,_=[];for(let k=0;k<$.length;k++){
let S=$[k],A=s.get(a[k]);S===null?p!=Gd&&(g[A]=S,p==Qd&&_.push(A)):g[A]=S}Kd(g,_,l),o.push(g)}}return o}var Zd=typeof queueMicrotask>"u"?e=>Promise.resolve().then(e):queueMicrotask;function Xd(e){let t=e[0],
n=t.length,o=Array(n);for(let s=0;s<o.length;s++)o[s]=s;o.sort((s,r)=>t[s]-t[r]);let l=[];for(let s=0;s<e.length;s++){let r=e[s],c=Array(n);for(let a=0;a<n;a++)c[a]=r[o[a]];l.push(c)}return l}function ep(e){
let t=e[0][0],n=t.length;for(let o=1;o<e.length;o++){let l=e[o][0];if(l.length!=n)return!1;if(l!=t){for(let s=0;s<n;s++)if(l[s]!=t[s])return!1}}return!0}function tp(e,t=100){let n=e.length;if(n<=1)return!0;
let o=0,l=n-1;for(;o<=l&&e[o]==null;)o++;for(;l>=o&&e[l]==null;)l--;if(l<=o)return!0;let s=St(1,It((l-o+1)/t));for(let r=e[o],c=o+s;c<=l;c+=s){let a=e[c];if(a!=null){if(a<=r)return!1;r=a}}return!0}var jc=[
"January","February","March","April","May","June","July","August","September","October","November","December"],Ic=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function Wc(e){
return e.slice(0,3)}var np=Ic.map(Wc),op=jc.map(Wc),lp={MMMM:jc,MMM:op,WWWW:Ic,WWW:np};function hl(e){return(e<10?"0":"")+e}function sp(e){return(e<10?"00":e<100?"0":"")+e}var rp={YYYY:e=>e.getFullYear(),
YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>hl(e.getMonth()+1),M:e=>e.getMonth()+1,DD:e=>hl(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.
getDay()],WWW:(e,t)=>t.WWW[e.getDay()],HH:e=>hl(e.getHours()),H:e=>e.getHours(),h:e=>{let t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.
getHours()>=12?"p":"a",mm:e=>hl(e.getMinutes()),m:e=>e.getMinutes(),ss:e=>hl(e.getSeconds()),s:e=>e.getSeconds(),fff:e=>sp(e.getMilliseconds())};function Zr(e,t){t=t||lp;let n=[],o=/\{([a-z]+)\}|[^{]+/gi,
l;for(;l=o.exec(e);)n.push(l[0][0]=="{"?rp[l[1]]:l[0]);return s=>{let r="";for(let c=0;c<n.length;c++)r+=typeof n[c]=="string"?n[c]:n[c](s,t);return r}}var ip=new Intl.DateTimeFormat().resolvedOptions().
timeZone;function ap(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.getTimezoneOffset()*6e4):t==ip?n=e:(n=new Date(e.toLocaleString("en-US",{timeZone:t})),n.setMilliseconds(e.getMilliseconds())),
n}var zc=e=>e%1==0,ps=[1,2,2.5,5],cp=yl(10,-32,0,ps),Bc=yl(10,0,32,ps),up=Bc.filter(zc),ro=cp.concat(Bc),Xr=`
`,Vc="{YYYY}",cc=Xr+Vc,Uc="{M}/{D}",_l=Xr+Uc,as=_l+"/{YY}",Gc="{aa}",fp="{h}:{mm}",jo=fp+Gc,uc=Xr+jo,fc=":{ss}",ge=null;function Jc(e){let t=e*1e3,n=t*60,o=n*60,l=o*24,s=l*30,r=l*365,a=(e==1?yl(10,0,3,
ps).filter(zc):yl(10,-3,0,ps)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8,o*12,l,l*2,l*3,l*4,l*5,l*6,l*7,l*8,l*9,l*10,l*15,s,s*2,s*3,s*4,s*6,r,r*2,r*5,r*10,r*25,r*50,r*100]),
u=[[r,Vc,ge,ge,ge,ge,ge,ge,1],[l*28,"{MMM}",cc,ge,ge,ge,ge,ge,1],[l,Uc,cc,ge,ge,ge,ge,ge,1],[o,"{h}"+Gc,as,ge,_l,ge,ge,ge,1],[n,jo,as,ge,_l,ge,ge,ge,1],[t,fc,as+" "+jo,ge,_l+" "+jo,ge,uc,ge,1],[e,fc+"\
.{fff}",as+" "+jo,ge,_l+" "+jo,ge,uc,ge,1]];function $(g){return(p,_,k,S,A,P)=>{let y=[],R=A>=r,M=A>=s&&A<r,N=g(k),C=xe(N*e,3),K=Nr(N.getFullYear(),R?0:N.getMonth(),M||R?1:N.getDate()),G=xe(K*e,3);if(M||
R){let ee=M?A/s:0,B=R?A/r:0,E=C==G?C:xe(Nr(K.getFullYear()+B,K.getMonth()+ee,1)*e,3),te=new Date(Xe(E/e)),H=te.getFullYear(),J=te.getMonth();for(let V=0;E<=S;V++){let re=Nr(H+B*V,J+ee*V,1),W=re-g(xe(re*
e,3));E=xe((+re+W)*e,3),E<=S&&y.push(E)}}else{let ee=A>=l?l:A,B=It(k)-It(C),E=G+B+$s(C-G,ee);y.push(E);let te=g(E),H=te.getHours()+te.getMinutes()/n+te.getSeconds()/o,J=A/o,V=p.axes[_]._space,re=P/V;for(;E=
xe(E+A,e==1?0:3),!(E>S);)if(J>1){let W=It(xe(H+J,6))%24,ce=g(E).getHours()-W;ce>1&&(ce=-1),E-=ce*o,H=(H+J)%24;let _e=y[y.length-1];xe((E-_e)/A,3)*re>=.7&&y.push(E)}else y.push(E)}return y}}return[a,u,
$]}var[dp,pp,mp]=Jc(1),[hp,$p,gp]=Jc(.001);yl(2,-53,53,[1]);function dc(e,t){return e.map(n=>n.map((o,l)=>l==0||l==8||o==null?o:t(l==1||n[8]==0?o:n[1]+o)))}function pc(e,t){return(n,o,l,s,r)=>{let c=t.
find(k=>r>=k[0])||t[t.length-1],a,u,$,g,p,_;return o.map(k=>{let S=e(k),A=S.getFullYear(),P=S.getMonth(),y=S.getDate(),R=S.getHours(),M=S.getMinutes(),N=S.getSeconds(),C=A!=a&&c[2]||P!=u&&c[3]||y!=$&&
c[4]||R!=g&&c[5]||M!=p&&c[6]||N!=_&&c[7]||c[1];return a=A,u=P,$=y,g=R,p=M,_=N,C(S)})}}function _p(e,t){let n=Zr(t);return(o,l,s,r,c)=>l.map(a=>n(e(a)))}function Nr(e,t,n){return new Date(e,t,n)}function mc(e,t){
return t(e)}var bp="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function hc(e,t){return(n,o,l,s)=>s==null?Ur:t(e(o))}function wp(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.width?n.points.stroke(e,
t):null}function yp(e,t){return e.series[t].fill(e,t)}var vp={show:!0,live:!0,isolate:!1,mount:Id,markers:{show:!0,width:2,stroke:wp,fill:yp,dash:"solid"},idx:null,idxs:null,values:[]};function kp(e,t){
let n=e.cursor.points,o=Kt(),l=n.size(e,t);Ne(o,$l,l),Ne(o,gl,l);let s=l/-2;Ne(o,"marginLeft",s),Ne(o,"marginTop",s);let r=n.width(e,t,l);return r&&Ne(o,"borderWidth",r),o}function xp(e,t){let n=e.series[t].
points;return n._fill||n._stroke}function Sp(e,t){let n=e.series[t].points;return n._stroke||n._fill}function Mp(e,t){return e.series[t].points.size}var Lr=[0,0];function Tp(e,t,n){return Lr[0]=t,Lr[1]=
n,Lr}function cs(e,t,n,o=!0){return l=>{l.button==0&&(!o||l.target==t)&&n(l)}}function Or(e,t,n,o=!0){return l=>{(!o||l.target==t)&&n(l)}}var Ep={show:!0,x:!0,y:!0,lock:!1,move:Tp,points:{one:!1,show:kp,
size:Mp,width:0,stroke:Sp,fill:xp},bind:{mousedown:cs,mouseup:cs,click:cs,dblclick:cs,mousemove:Or,mouseleave:Or,mouseenter:Or},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),
t.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(e,t,n,o,l)=>o-l,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},Qc={show:!0,
stroke:"rgba(0,0,0,0.07)",width:2},ei=Qe({},Qc,{filter:Dc}),Kc=Qe({},ei,{size:10}),Yc=Qe({},Qc,{show:!1}),ti='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", s\
ans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',Zc="bold "+ti,Xc=1.5,$c={show:!0,scale:"x",stroke:Vr,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Zc,
side:2,grid:ei,ticks:Kc,border:Yc,font:ti,lineGap:Xc,rotate:0},Cp="Value",Ap="Time",gc={show:!0,scale:"x",auto:!1,sorted:1,min:ke,max:-ke,idxs:[]};function Pp(e,t,n,o,l){return t.map(s=>s==null?"":Kr(
s))}function Np(e,t,n,o,l,s,r){let c=[],a=Hn.get(l)||0;n=r?n:xe($s(n,l),a);for(let u=n;u<=o;u=xe(u+l,a))c.push(Object.is(u,-0)?0:u);return c}function jr(e,t,n,o,l,s,r){let c=[],a=e.scales[e.axes[t].scale].
log,u=a==10?xn:Nc,$=It(u(n));l=Wo(a,$),a==10&&(l=ro[cn(l,ro)]);let g=n,p=l*a;a==10&&(p=ro[cn(p,ro)]);do c.push(g),g=g+l,a==10&&!Hn.has(g)&&(g=xe(g,Hn.get(l))),g>=p&&(l=g,p=l*a,a==10&&(p=ro[cn(p,ro)]));while(g<=
o);return c}function Lp(e,t,n,o,l,s,r){let a=e.scales[e.axes[t].scale].asinh,u=o>a?jr(e,t,St(a,n),o,l):[a],$=o>=0&&n<=0?[0]:[];return(n<-a?jr(e,t,St(a,-o),-n,l):[a]).reverse().map(p=>-p).concat($,u)}var eu=/./,
Op=/[12357]/,Dp=/[125]/,_c=/1/,Ir=(e,t,n,o)=>e.map((l,s)=>t==4&&l==0||s%o==0&&n.test(l.toExponential()[l<0?1:0])?l:null);function Rp(e,t,n,o,l){let s=e.axes[n],r=s.scale,c=e.scales[r],a=e.valToPos,u=s.
_space,$=a(10,r),g=a(9,r)-$>=u?eu:a(7,r)-$>=u?Op:a(5,r)-$>=u?Dp:_c;if(g==_c){let p=et(a(1,r)-$);if(p<u)return Ir(t.slice().reverse(),c.distr,g,Yt(u/p)).reverse()}return Ir(t,c.distr,g,1)}function qp(e,t,n,o,l){
let s=e.axes[n],r=s.scale,c=s._space,a=e.valToPos,u=et(a(1,r)-a(2,r));return u<c?Ir(t.slice().reverse(),3,eu,Yt(c/u)).reverse():t}function Fp(e,t,n,o){return o==null?Ur:t==null?"":Kr(t)}var bc={show:!0,
scale:"y",stroke:Vr,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Zc,side:3,grid:ei,ticks:Kc,border:Yc,font:ti,lineGap:Xc,rotate:0};function Hp(e,t){let n=3+(e||1)*2;return xe(n*t,
3)}function jp(e,t){let{scale:n,idxs:o}=e.series[0],l=e._data[0],s=e.valToPos(l[o[0]],n,!0),r=e.valToPos(l[o[1]],n,!0),c=et(r-s),a=e.series[t],u=c/(a.points.space*he);return o[1]-o[0]<=u}var wc={scale:null,
auto:!0,sorted:0,min:ke,max:-ke},tu=(e,t,n,o,l)=>l,yc={show:!0,auto:!0,sorted:0,gaps:tu,alpha:1,facets:[Qe({},wc,{scale:"x"}),Qe({},wc,{scale:"y"})]},vc={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,
gaps:tu,alpha:1,points:{show:jp,filter:null},values:null,min:ke,max:-ke,idxs:[],path:null,clip:null};function Ip(e,t,n,o,l){return n/10}var nu={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,
dir:1,ori:0},Wp=Qe({},nu,{time:!1,ori:1}),kc={};function ou(e,t){let n=kc[e];return n||(n={key:e,plots:[],sub(o){n.plots.push(o)},unsub(o){n.plots=n.plots.filter(l=>l!=o)},pub(o,l,s,r,c,a,u){for(let $=0;$<
n.plots.length;$++)n.plots[$]!=l&&n.plots[$].pub(o,l,s,r,c,a,u)}},e!=null&&(kc[e]=n)),n}var Vo=1,Wr=2;function uo(e,t,n){let o=e.mode,l=e.series[t],s=o==2?e._data[t]:e._data,r=e.scales,c=e.bbox,a=s[0],
u=o==2?s[1]:s[t],$=o==2?r[l.facets[0].scale]:r[e.series[0].scale],g=o==2?r[l.facets[1].scale]:r[l.scale],p=c.left,_=c.top,k=c.width,S=c.height,A=e.valToPosH,P=e.valToPosV;return $.ori==0?n(l,a,u,$,g,A,
P,p,_,k,S,bs,Go,ys,su,iu):n(l,a,u,$,g,P,A,_,p,S,k,ws,Jo,li,ru,au)}function ni(e,t){let n=0,o=0,l=de(e.bands,Yr);for(let s=0;s<l.length;s++){let r=l[s];r.series[0]==t?n=r.dir:r.series[1]==t&&(r.dir==1?
o|=1:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function zp(e,t,n,o,l){let s=e.mode,r=e.series[t],c=s==2?r.facets[1].scale:r.scale,a=e.scales[c];return l==-1?a.min:l==1?a.max:a.distr==3?a.dir==1?a.min:a.
max:0}function Sn(e,t,n,o,l,s){return uo(e,t,(r,c,a,u,$,g,p,_,k,S,A)=>{let P=r.pxRound,y=u.dir*(u.ori==0?1:-1),R=u.ori==0?Go:Jo,M,N;y==1?(M=n,N=o):(M=o,N=n);let C=P(g(c[M],u,S,_)),K=P(p(a[M],$,A,k)),G=P(
g(c[N],u,S,_)),ee=P(p(s==1?$.max:$.min,$,A,k)),B=new Path2D(l);return R(B,G,ee),R(B,C,ee),R(B,C,K),B})}function _s(e,t,n,o,l,s){let r=null;if(e.length>0){r=new Path2D;let c=t==0?ys:li,a=n;for(let g=0;g<
e.length;g++){let p=e[g];if(p[1]>p[0]){let _=p[0]-a;_>0&&c(r,a,o,_,o+s),a=p[1]}}let u=n+l-a,$=10;u>0&&c(r,a,o-$/2,u,o+s+$)}return r}function Bp(e,t,n){let o=e[e.length-1];o&&o[0]==t?o[1]=n:e.push([t,n])}
function oi(e,t,n,o,l,s,r){let c=[],a=e.length;for(let u=l==1?n:o;u>=n&&u<=o;u+=l)if(t[u]===null){let g=u,p=u;if(l==1)for(;++u<=o&&t[u]===null;)p=u;else for(;--u>=n&&t[u]===null;)p=u;let _=s(e[g]),k=p==
g?_:s(e[p]),S=g-l;_=r<=0&&S>=0&&S<a?s(e[S]):_;let P=p+l;k=r>=0&&P>=0&&P<a?s(e[P]):k,k>=_&&c.push([_,k])}return c}function xc(e){return e==0?Oc:e==1?Xe:t=>so(t,e)}function lu(e){let t=e==0?bs:ws,n=e==0?
(l,s,r,c,a,u)=>{l.arcTo(s,r,c,a,u)}:(l,s,r,c,a,u)=>{l.arcTo(r,s,a,c,u)},o=e==0?(l,s,r,c,a)=>{l.rect(s,r,c,a)}:(l,s,r,c,a)=>{l.rect(r,s,a,c)};return(l,s,r,c,a,u=0,$=0)=>{u==0&&$==0?o(l,s,r,c,a):(u=un(u,
c/2,a/2),$=un($,c/2,a/2),t(l,s+u,r),n(l,s+c,r,s+c,r+a,u),n(l,s+c,r+a,s,r+a,$),n(l,s,r+a,s,r,$),n(l,s,r,s+c,r,u),l.closePath())}}var bs=(e,t,n)=>{e.moveTo(t,n)},ws=(e,t,n)=>{e.moveTo(n,t)},Go=(e,t,n)=>{
e.lineTo(t,n)},Jo=(e,t,n)=>{e.lineTo(n,t)},ys=lu(0),li=lu(1),su=(e,t,n,o,l,s)=>{e.arc(t,n,o,l,s)},ru=(e,t,n,o,l,s)=>{e.arc(n,t,o,l,s)},iu=(e,t,n,o,l,s,r)=>{e.bezierCurveTo(t,n,o,l,s,r)},au=(e,t,n,o,l,s,r)=>{
e.bezierCurveTo(n,t,l,o,r,s)};function cu(e){return(t,n,o,l,s)=>uo(t,n,(r,c,a,u,$,g,p,_,k,S,A)=>{let{pxRound:P,points:y}=r,R,M;u.ori==0?(R=bs,M=su):(R=ws,M=ru);let N=xe(y.width*he,3),C=(y.size-y.width)/
2*he,K=xe(C*2,3),G=new Path2D,ee=new Path2D,{left:B,top:E,width:te,height:H}=t.bbox;ys(ee,B-K,E-K,te+K*2,H+K*2);let J=V=>{if(a[V]!=null){let re=P(g(c[V],u,S,_)),W=P(p(a[V],$,A,k));R(G,re+C,W),M(G,re,W,
C,0,us*2)}};if(s)s.forEach(J);else for(let V=o;V<=l;V++)J(V);return{stroke:N>0?G:null,fill:G,clip:ee,flags:Vo|Wr}})}function uu(e){return(t,n,o,l,s,r)=>{o!=l&&(s!=o&&r!=o&&e(t,n,o),s!=l&&r!=l&&e(t,n,l),
e(t,n,r))}}var Vp=uu(Go),Up=uu(Jo);function fu(e){let t=de(e?.alignGaps,0);return(n,o,l,s)=>uo(n,o,(r,c,a,u,$,g,p,_,k,S,A)=>{[l,s]=ms(a,l,s);let P=r.pxRound,y=H=>P(g(H,u,S,_)),R=H=>P(p(H,$,A,k)),M,N;u.
ori==0?(M=Go,N=Vp):(M=Jo,N=Up);let C=u.dir*(u.ori==0?1:-1),K={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:Vo},G=K.stroke,ee=!1;if(s-l>=S*4){let H=j=>n.posToVal(j,u.key,!0),J=null,V=null,
re,W,Mt,Le=y(c[C==1?l:s]),ce=y(c[l]),_e=y(c[s]),oe=H(C==1?ce+1:_e-1);for(let j=C==1?l:s;j>=l&&j<=s;j+=C){let Ke=c[j],Oe=(C==1?Ke<oe:Ke>oe)?Le:y(Ke),$e=a[j];Oe==Le?$e!=null?(W=$e,J==null?(M(G,Oe,R(W)),
re=J=V=W):W<J?J=W:W>V&&(V=W)):$e===null&&(ee=!0):(J!=null&&N(G,Le,R(J),R(V),R(re),R(W)),$e!=null?(W=$e,M(G,Oe,R(W)),J=V=re=W):(J=V=null,$e===null&&(ee=!0)),Le=Oe,oe=H(Le+C))}J!=null&&J!=V&&Mt!=Le&&N(G,
Le,R(J),R(V),R(re),R(W))}else for(let H=C==1?l:s;H>=l&&H<=s;H+=C){let J=a[H];J===null?ee=!0:J!=null&&M(G,y(c[H]),R(J))}let[E,te]=ni(n,o);if(r.fill!=null||E!=0){let H=K.fill=new Path2D(G),J=r.fillTo(n,
o,r.min,r.max,E),V=R(J),re=y(c[l]),W=y(c[s]);C==-1&&([W,re]=[re,W]),M(H,W,V),M(H,re,V)}if(!r.spanGaps){let H=[];ee&&H.push(...oi(c,a,l,s,C,y,t)),K.gaps=H=r.gaps(n,o,l,s,H),K.clip=_s(H,u.ori,_,k,S,A)}return te!=
0&&(K.band=te==2?[Sn(n,o,l,s,G,-1),Sn(n,o,l,s,G,1)]:Sn(n,o,l,s,G,te)),K})}function Gp(e){let t=de(e.align,1),n=de(e.ascDesc,!1),o=de(e.alignGaps,0),l=de(e.extend,!1);return(s,r,c,a)=>uo(s,r,(u,$,g,p,_,k,S,A,P,y,R)=>{
[c,a]=ms(g,c,a);let M=u.pxRound,{left:N,width:C}=s.bbox,K=ce=>M(k(ce,p,y,A)),G=ce=>M(S(ce,_,R,P)),ee=p.ori==0?Go:Jo,B={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:Vo},E=B.stroke,te=p.
dir*(p.ori==0?1:-1),H=G(g[te==1?c:a]),J=K($[te==1?c:a]),V=J,re=J;l&&t==-1&&(re=N,ee(E,re,H)),ee(E,J,H);for(let ce=te==1?c:a;ce>=c&&ce<=a;ce+=te){let _e=g[ce];if(_e==null)continue;let oe=K($[ce]),j=G(_e);
t==1?ee(E,oe,H):ee(E,V,j),ee(E,oe,j),H=j,V=oe}let W=V;l&&t==1&&(W=N+C,ee(E,W,H));let[Mt,Le]=ni(s,r);if(u.fill!=null||Mt!=0){let ce=B.fill=new Path2D(E),_e=u.fillTo(s,r,u.min,u.max,Mt),oe=G(_e);ee(ce,W,
oe),ee(ce,re,oe)}if(!u.spanGaps){let ce=[];ce.push(...oi($,g,c,a,te,K,o));let _e=u.width*he/2,oe=n||t==1?_e:-_e,j=n||t==-1?-_e:_e;ce.forEach(Ke=>{Ke[0]+=oe,Ke[1]+=j}),B.gaps=ce=u.gaps(s,r,c,a,ce),B.clip=
_s(ce,p.ori,A,P,y,R)}return Le!=0&&(B.band=Le==2?[Sn(s,r,c,a,E,-1),Sn(s,r,c,a,E,1)]:Sn(s,r,c,a,E,Le)),B})}function Sc(e,t,n,o,l,s,r=ke){if(e.length>1){let c=null;for(let a=0,u=1/0;a<e.length;a++)if(t[a]!==
void 0){if(c!=null){let $=et(e[a]-e[c]);$<u&&(u=$,r=et(n(e[a],o,l,s)-n(e[c],o,l,s)))}c=a}}return r}function Jp(e){e=e||wl;let t=de(e.size,[.6,ke,1]),n=e.align||0,o=e.gap||0,l=e.radius;l=l==null?[0,0]:
typeof l=="number"?[l,0]:l;let s=se(l),r=1-t[0],c=de(t[1],ke),a=de(t[2],1),u=de(e.disp,wl),$=de(e.each,_=>{}),{fill:g,stroke:p}=u;return(_,k,S,A)=>uo(_,k,(P,y,R,M,N,C,K,G,ee,B,E)=>{let te=P.pxRound,H=n,
J=o*he,V=c*he,re=a*he,W,Mt;M.ori==0?[W,Mt]=s(_,k):[Mt,W]=s(_,k);let Le=M.dir*(M.ori==0?1:-1),ce=M.ori==0?ys:li,_e=M.ori==0?$:(q,Se,Ye,go,Wn,dn,zn)=>{$(q,Se,Ye,Wn,go,zn,dn)},oe=de(_.bands,Yr).find(q=>q.
series[0]==k),j=oe!=null?oe.dir:0,Ke=P.fillTo(_,k,P.min,P.max,j),bt=te(K(Ke,N,E,ee)),Oe,$e,Zt,Lt=B,He=te(P.width*he),fn=!1,bn=null,zt=null,Mn=null,mo=null;g!=null&&(He==0||p!=null)&&(fn=!0,bn=g.values(
_,k,S,A),zt=new Map,new Set(bn).forEach(q=>{q!=null&&zt.set(q,new Path2D)}),He>0&&(Mn=p.values(_,k,S,A),mo=new Map,new Set(Mn).forEach(q=>{q!=null&&mo.set(q,new Path2D)})));let{x0:ho,size:el}=u;if(ho!=
null&&el!=null){H=1,y=ho.values(_,k,S,A),ho.unit==2&&(y=y.map(Ye=>_.posToVal(G+Ye*B,M.key,!0)));let q=el.values(_,k,S,A);el.unit==2?$e=q[0]*B:$e=C(q[0],M,B,G)-C(0,M,B,G),Lt=Sc(y,R,C,M,B,G,Lt),Zt=Lt-$e+
J}else Lt=Sc(y,R,C,M,B,G,Lt),Zt=Lt*r+J,$e=Lt-Zt;Zt<1&&(Zt=0),He>=$e/2&&(He=0),Zt<5&&(te=Oc);let kl=Zt>0,jn=Lt-Zt-(kl?He:0);$e=te(Hr(jn,re,V)),Oe=(H==0?$e/2:H==Le?0:$e)-H*Le*((H==0?J/2:0)+(kl?He/2:0));
let wt={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},$o=fn?null:new Path2D,wn=null;if(oe!=null)wn=_.data[oe.series[1]];else{let{y0:q,y1:Se}=u;q!=null&&Se!=null&&(R=Se.values(_,k,S,A),wn=
q.values(_,k,S,A))}let In=W*$e,Z=Mt*$e;for(let q=Le==1?S:A;q>=S&&q<=A;q+=Le){let Se=R[q];if(Se==null)continue;if(wn!=null){let Tt=wn[q]??0;if(Se-Tt==0)continue;bt=K(Tt,N,E,ee)}let Ye=M.distr!=2||u!=null?
y[q]:q,go=C(Ye,M,B,G),Wn=K(de(Se,Ke),N,E,ee),dn=te(go-Oe),zn=te(St(Wn,bt)),Ot=te(un(Wn,bt)),Bt=zn-Ot;if(Se!=null){let Tt=Se<0?Z:In,Xt=Se<0?In:Z;fn?(He>0&&Mn[q]!=null&&ce(mo.get(Mn[q]),dn,Ot+It(He/2),$e,
St(0,Bt-He),Tt,Xt),bn[q]!=null&&ce(zt.get(bn[q]),dn,Ot+It(He/2),$e,St(0,Bt-He),Tt,Xt)):ce($o,dn,Ot+It(He/2),$e,St(0,Bt-He),Tt,Xt),_e(_,k,q,dn-He/2,Ot,$e+He,Bt)}}return He>0?wt.stroke=fn?mo:$o:fn||(wt.
_fill=P.width==0?P._fill:P._stroke??P._fill,wt.width=0),wt.fill=fn?zt:$o,wt})}function Qp(e,t){let n=de(t?.alignGaps,0);return(o,l,s,r)=>uo(o,l,(c,a,u,$,g,p,_,k,S,A,P)=>{[s,r]=ms(u,s,r);let y=c.pxRound,
R=W=>y(p(W,$,A,k)),M=W=>y(_(W,g,P,S)),N,C,K;$.ori==0?(N=bs,K=Go,C=iu):(N=ws,K=Jo,C=au);let G=$.dir*($.ori==0?1:-1),ee=R(a[G==1?s:r]),B=ee,E=[],te=[];for(let W=G==1?s:r;W>=s&&W<=r;W+=G)if(u[W]!=null){let Le=a[W],
ce=R(Le);E.push(B=ce),te.push(M(u[W]))}let H={stroke:e(E,te,N,K,C,y),fill:null,clip:null,band:null,gaps:null,flags:Vo},J=H.stroke,[V,re]=ni(o,l);if(c.fill!=null||V!=0){let W=H.fill=new Path2D(J),Mt=c.
fillTo(o,l,c.min,c.max,V),Le=M(Mt);K(W,B,Le),K(W,ee,Le)}if(!c.spanGaps){let W=[];W.push(...oi(a,u,s,r,G,R,n)),H.gaps=W=c.gaps(o,l,s,r,W),H.clip=_s(W,$.ori,k,S,A,P)}return re!=0&&(H.band=re==2?[Sn(o,l,
s,r,J,-1),Sn(o,l,s,r,J,1)]:Sn(o,l,s,r,J,re)),H})}function Kp(e){return Qp(Yp,e)}function Yp(e,t,n,o,l,s){let r=e.length;if(r<2)return null;let c=new Path2D;if(n(c,e[0],t[0]),r==2)o(c,e[1],t[1]);else{let a=Array(
r),u=Array(r-1),$=Array(r-1),g=Array(r-1);for(let p=0;p<r-1;p++)$[p]=t[p+1]-t[p],g[p]=e[p+1]-e[p],u[p]=$[p]/g[p];a[0]=u[0];for(let p=1;p<r-1;p++)u[p]===0||u[p-1]===0||u[p-1]>0!=u[p]>0?a[p]=0:(a[p]=3*(g[p-
1]+g[p])/((2*g[p]+g[p-1])/u[p-1]+(g[p]+2*g[p-1])/u[p]),isFinite(a[p])||(a[p]=0));a[r-1]=u[r-2];for(let p=0;p<r-1;p++)l(c,e[p]+g[p]/3,t[p]+a[p]*g[p]/3,e[p+1]-g[p]/3,t[p+1]-a[p+1]*g[p]/3,e[p+1],t[p+1])}
return c}var zr=new Set;function Mc(){for(let e of zr)e.syncRect(!0)}Uo&&(ao(Pd,Io,Mc),ao(Nd,Io,Mc,!0),ao(fs,Io,()=>{at.pxRatio=he}));var Zp=fu(),Xp=cu();function Tc(e,t,n,o){return(o?[e[0],e[1]].concat(
e.slice(2)):[e[0]].concat(e.slice(1))).map((s,r)=>Br(s,r,t,n))}function em(e,t){return e.map((n,o)=>o==0?{}:Qe({},t,n))}function Br(e,t,n,o){return Qe({},t==0?n:o,e)}function du(e,t,n){return t==null?
zo:[t,n]}var tm=du;function nm(e,t,n){return t==null?zo:ds(t,n,Qr,!0)}function pu(e,t,n,o){return t==null?zo:hs(t,n,e.scales[o].log,!1)}var om=pu;function mu(e,t,n,o){return t==null?zo:Jr(t,n,e.scales[o].
log,!1)}var lm=mu;function sm(e,t,n,o,l){let s=St(sc(e),sc(t)),r=t-e,c=cn(l/o*r,n);do{let a=n[c],u=o*a/r;if(u>=l&&s+(a<5?Hn.get(a):0)<=17)return[a,u]}while(++c<n.length);return[0,0]}function Ec(e){let t,
n;return e=e.replace(/(\d+)px/,(o,l)=>(t=Xe((n=+l)*he))+"px"),[e,t,n]}function rm(e){e.show&&[e.font,e.labelFont].forEach(t=>{let n=xe(t[2]*he,1);t[0]=t[0].replace(/[0-9.]+px/,n+"px"),t[1]=n})}function at(e,t,n){
let o={mode:de(e.mode,1)},l=o.mode;function s(i,f,m,h){let b=f.valToPct(i);return h+m*(f.dir==-1?1-b:b)}function r(i,f,m,h){let b=f.valToPct(i);return h+m*(f.dir==-1?b:1-b)}function c(i,f,m,h){return f.
ori==0?s(i,f,m,h):r(i,f,m,h)}o.valToPosH=s,o.valToPosV=r;let a=!1;o.status=0;let u=o.root=Kt(pd);if(e.id!=null&&(u.id=e.id),jt(u,e.class),e.title){let i=Kt($d,u);i.textContent=e.title}let $=an("canvas"),
g=o.ctx=$.getContext("2d"),p=Kt(gd,u);ao("click",p,i=>{i.target===k&&(Te!=Eo||De!=Co)&&ut.click(o,i)},!0);let _=o.under=Kt(_d,p);p.appendChild($);let k=o.over=Kt(bd,p);e=Bo(e);let S=+de(e.pxAlign,1),A=xc(
S);(e.plugins||[]).forEach(i=>{i.opts&&(e=i.opts(o,e)||e)});let P=e.ms||.001,y=o.series=l==1?Tc(e.series||[],gc,vc,!1):em(e.series||[null],yc),R=o.axes=Tc(e.axes||[],$c,bc,!0),M=o.scales={},N=o.bands=
e.bands||[];N.forEach(i=>{i.fill=se(i.fill||null),i.dir=de(i.dir,-1)});let C=l==2?y[1].facets[0].scale:y[0].scale,K={axes:af,series:nf},G=(e.drawOrder||["axes","series"]).map(i=>K[i]);function ee(i){let f=i.
distr==3?m=>xn(m>0?m:i.clamp(o,m,i.min,i.max,i.key)):i.distr==4?m=>Pr(m,i.asinh):i.distr==100?m=>i.fwd(m):m=>m;return m=>{let h=f(m),{_min:b,_max:w}=i,v=w-b;return(h-b)/v}}function B(i){let f=M[i];if(f==
null){let m=(e.scales||wl)[i]||wl;if(m.from!=null){B(m.from);let h=Qe({},M[m.from],m,{key:i});h.valToPct=ee(h),M[i]=h}else{f=M[i]=Qe({},i==C?nu:Wp,m),f.key=i;let h=f.time,b=f.range,w=Fn(b);if((i!=C||l==
2&&!h)&&(w&&(b[0]==null||b[1]==null)&&(b={min:b[0]==null?nc:{mode:1,hard:b[0],soft:b[0]},max:b[1]==null?nc:{mode:1,hard:b[1],soft:b[1]}},w=!1),!w&&gs(b))){let v=b;b=(x,T,L)=>T==null?zo:ds(T,L,v)}f.range=
se(b||(h?tm:i==C?f.distr==3?om:f.distr==4?lm:du:f.distr==3?pu:f.distr==4?mu:nm)),f.auto=se(w?!1:f.auto),f.clamp=se(f.clamp||Ip),f._min=f._max=null,f.valToPct=ee(f)}}}B("x"),B("y"),l==1&&y.forEach(i=>{
B(i.scale)}),R.forEach(i=>{B(i.scale)});for(let i in e.scales)B(i);let E=M[C],te=E.distr,H,J;E.ori==0?(jt(u,md),H=s,J=r):(jt(u,hd),H=r,J=s);let V={};for(let i in M){let f=M[i];(f.min!=null||f.max!=null)&&
(V[i]={min:f.min,max:f.max},f.min=f.max=null)}let re=e.tzDate||(i=>new Date(Xe(i/P))),W=e.fmtDate||Zr,Mt=P==1?mp(re):gp(re),Le=pc(re,dc(P==1?pp:$p,W)),ce=hc(re,mc(bp,W)),_e=[],oe=o.legend=Qe({},vp,e.legend),
j=o.cursor=Qe({},Ep,{drag:{y:l==2}},e.cursor),Ke=oe.show,bt=j.show,Oe=oe.markers;oe.idxs=_e,Oe.width=se(Oe.width),Oe.dash=se(Oe.dash),Oe.stroke=se(Oe.stroke),Oe.fill=se(Oe.fill);let $e,Zt,Lt,He=[],fn=[],
bn,zt=!1,Mn={};if(oe.live){let i=y[1]?y[1].values:null;zt=i!=null,bn=zt?i(o,1,0):{_:0};for(let f in bn)Mn[f]=Ur}if(Ke)if($e=an("table",Sd,u),Lt=an("tbody",null,$e),oe.mount(o,$e),zt){Zt=an("thead",null,
$e,Lt);let i=an("tr",null,Zt);an("th",null,i);for(var mo in bn)an("th",za,i).textContent=mo}else jt($e,Td),oe.live&&jt($e,Md);let ho={show:!0},el={show:!1};function kl(i,f){if(f==0&&(zt||!oe.live||l==
2))return zo;let m=[],h=an("tr",Ed,Lt,Lt.childNodes[f]);jt(h,i.class),i.show||jt(h,io);let b=an("th",null,h);if(Oe.show){let x=Kt(Cd,b);if(f>0){let T=Oe.width(o,f);T&&(x.style.border=T+"px "+Oe.dash(o,
f)+" "+Oe.stroke(o,f)),x.style.background=Oe.fill(o,f)}}let w=Kt(za,b);i.label instanceof HTMLElement?w.appendChild(i.label):w.textContent=i.label,f>0&&(Oe.show||(w.style.color=i.width>0?Oe.stroke(o,f):
Oe.fill(o,f)),wt("click",b,x=>{if(j._lock)return;Vn(x);let T=y.indexOf(i);if((x.ctrlKey||x.metaKey)!=oe.isolate){let L=y.some((O,F)=>F>0&&F!=T&&O.show);y.forEach((O,F)=>{F>0&&mn(F,L?F==T?ho:el:ho,!0,Ge.
setSeries)})}else mn(T,{show:!i.show},!0,Ge.setSeries)},!1),bo&&wt(Ga,b,x=>{j._lock||(Vn(x),mn(y.indexOf(i),Po,!0,Ge.setSeries))},!1));for(var v in bn){let x=an("td",Ad,h);x.textContent="--",m.push(x)}
return[h,m]}let jn=new Map;function wt(i,f,m,h=!0){let b=jn.get(f)||{},w=j.bind[i](o,f,m,h);w&&(ao(i,f,b[i]=w),jn.set(f,b))}function $o(i,f,m){let h=jn.get(f)||{};for(let b in h)(i==null||b==i)&&(Fr(b,
f,h[b]),delete h[b]);i==null&&jn.delete(f)}let wn=0,In=0,Z=0,q=0,Se=0,Ye=0,go=Se,Wn=Ye,dn=Z,zn=q,Ot=0,Bt=0,Tt=0,Xt=0;o.bbox={};let Ts=!1,xl=!1,_o=!1,Bn=!1,Sl=!1,Vt=!1;function Es(i,f,m){(m||i!=o.width||
f!=o.height)&&ci(i,f),xo(!1),_o=!0,xl=!0,So()}function ci(i,f){o.width=wn=Z=i,o.height=In=q=f,Se=Ye=0,Qu(),Ku();let m=o.bbox;Ot=m.left=so(Se*he,.5),Bt=m.top=so(Ye*he,.5),Tt=m.width=so(Z*he,.5),Xt=m.height=
so(q*he,.5)}let Uu=3;function Gu(){let i=!1,f=0;for(;!i;){f++;let m=sf(f),h=rf(f);i=f==Uu||m&&h,i||(ci(o.width,o.height),xl=!0)}}function Ju({width:i,height:f}){Es(i,f)}o.setSize=Ju;function Qu(){let i=!1,
f=!1,m=!1,h=!1;R.forEach((b,w)=>{if(b.show&&b._show){let{side:v,_size:x}=b,T=v%2,L=b.label!=null?b.labelSize:0,O=x+L;O>0&&(T?(Z-=O,v==3?(Se+=O,h=!0):m=!0):(q-=O,v==0?(Ye+=O,i=!0):f=!0))}}),Un[0]=i,Un[1]=
m,Un[2]=f,Un[3]=h,Z-=Tn[1]+Tn[3],Se+=Tn[3],q-=Tn[2]+Tn[0],Ye+=Tn[0]}function Ku(){let i=Se+Z,f=Ye+q,m=Se,h=Ye;function b(w,v){switch(w){case 1:return i+=v,i-v;case 2:return f+=v,f-v;case 3:return m-=v,
m+v;case 0:return h-=v,h+v}}R.forEach((w,v)=>{if(w.show&&w._show){let x=w.side;w._pos=b(x,w._size),w.label!=null&&(w._lpos=b(x,w.labelSize))}})}if(j.dataIdx==null){let i=j.hover,f=i.skip=new Set(i.skip??
[]);f.add(void 0);let m=i.prox=se(i.prox),h=i.bias??=0;j.dataIdx=(b,w,v,x)=>{if(w==0)return v;let T=v,L=m(b,w,v,x)??ke,O=L>=0&&L<ke,F=E.ori==0?Z:q,Q=j.left,pe=t[0],ue=t[w];if(f.has(ue[v])){T=null;let le=null,
U=null,I;if(h==0||h==-1)for(I=v;le==null&&I-- >0;)f.has(ue[I])||(le=I);if(h==0||h==1)for(I=v;U==null&&I++<ue.length;)f.has(ue[I])||(U=I);if(le!=null||U!=null)if(O){let Ce=le==null?-1/0:H(pe[le],E,F,0),
We=U==null?1/0:H(pe[U],E,F,0),rt=Q-Ce,be=We-Q;rt<=be?rt<=L&&(T=le):be<=L&&(T=U)}else T=U==null?le:le==null?U:v-le<=U-v?le:U}else O&&et(Q-H(pe[v],E,F,0))>L&&(T=null);return T}}let Vn=i=>{j.event=i};j.idxs=
_e,j._lock=!1;let ht=j.points;ht.show=se(ht.show),ht.size=se(ht.size),ht.stroke=se(ht.stroke),ht.width=se(ht.width),ht.fill=se(ht.fill);let pn=o.focus=Qe({},e.focus||{alpha:.3},j.focus),bo=pn.prox>=0,
wo=bo&&ht.one,Ut=[],yo=[],vo=[];function ui(i,f){let m=ht.show(o,f);if(m instanceof HTMLElement)return jt(m,xd),jt(m,i.class),_n(m,-10,-10,Z,q),k.insertBefore(m,Ut[f]),m}function fi(i,f){if(l==1||f>0){
let m=l==1&&M[i.scale].time,h=i.value;i.value=m?ac(h)?hc(re,mc(h,W)):h||ce:h||Fp,i.label=i.label||(m?Ap:Cp)}if(wo||f>0){i.width=i.width==null?1:i.width,i.paths=i.paths||Zp||Wd,i.fillTo=se(i.fillTo||zp),
i.pxAlign=+de(i.pxAlign,S),i.pxRound=xc(i.pxAlign),i.stroke=se(i.stroke||null),i.fill=se(i.fill||null),i._stroke=i._fill=i._paths=i._focus=null;let m=Hp(St(1,i.width),1),h=i.points=Qe({},{size:m,width:St(
1,m*.2),stroke:i.stroke,space:m*2,paths:Xp,_stroke:null,_fill:null},i.points);h.show=se(h.show),h.filter=se(h.filter),h.fill=se(h.fill),h.stroke=se(h.stroke),h.paths=se(h.paths),h.pxAlign=i.pxAlign}if(Ke){
let m=kl(i,f);He.splice(f,0,m[0]),fn.splice(f,0,m[1]),oe.values.push(null)}if(bt){_e.splice(f,0,null);let m=null;wo?f==0&&(m=ui(i,f)):f>0&&(m=ui(i,f)),Ut.splice(f,0,m),yo.splice(f,0,0),vo.splice(f,0,0)}
st("addSeries",f)}function Yu(i,f){f=f??y.length,i=l==1?Br(i,f,gc,vc):Br(i,f,{},yc),y.splice(f,0,i),fi(y[f],f)}o.addSeries=Yu;function Zu(i){if(y.splice(i,1),Ke){oe.values.splice(i,1),fn.splice(i,1);let f=He.
splice(i,1)[0];$o(null,f.firstChild),f.remove()}bt&&(_e.splice(i,1),Ut.splice(i,1)[0].remove(),yo.splice(i,1),vo.splice(i,1)),st("delSeries",i)}o.delSeries=Zu;let Un=[!1,!1,!1,!1];function Xu(i,f){if(i.
_show=i.show,i.show){let m=i.side%2,h=M[i.scale];h==null&&(i.scale=m?y[1].scale:C,h=M[i.scale]);let b=h.time;i.size=se(i.size),i.space=se(i.space),i.rotate=se(i.rotate),Fn(i.incrs)&&i.incrs.forEach(v=>{
!Hn.has(v)&&Hn.set(v,qc(v))}),i.incrs=se(i.incrs||(h.distr==2?up:b?P==1?dp:hp:ro)),i.splits=se(i.splits||(b&&h.distr==1?Mt:h.distr==3?jr:h.distr==4?Lp:Np)),i.stroke=se(i.stroke),i.grid.stroke=se(i.grid.
stroke),i.ticks.stroke=se(i.ticks.stroke),i.border.stroke=se(i.border.stroke);let w=i.values;i.values=Fn(w)&&!Fn(w[0])?se(w):b?Fn(w)?pc(re,dc(w,W)):ac(w)?_p(re,w):w||Le:w||Pp,i.filter=se(i.filter||(h.
distr>=3&&h.log==10?Rp:h.distr==3&&h.log==2?qp:Dc)),i.font=Ec(i.font),i.labelFont=Ec(i.labelFont),i._size=i.size(o,null,f,0),i._space=i._rotate=i._incrs=i._found=i._splits=i._values=null,i._size>0&&(Un[f]=
!0,i._el=Kt(wd,p))}}function tl(i,f,m,h){let[b,w,v,x]=m,T=f%2,L=0;return T==0&&(x||w)&&(L=f==0&&!b||f==2&&!v?Xe($c.size/3):0),T==1&&(b||v)&&(L=f==1&&!w||f==3&&!x?Xe(bc.size/2):0),L}let di=o.padding=(e.
padding||[tl,tl,tl,tl]).map(i=>se(de(i,tl))),Tn=o._padding=di.map((i,f)=>i(o,f,Un,0)),ct,tt=null,nt=null,Ml=l==1?y[0].idxs:null,en=null,nl=!1;function pi(i,f){if(t=i??[],o.data=o._data=t,l==2){ct=0;for(let m=1;m<
y.length;m++)ct+=t[m][0].length}else{t.length==0&&(o.data=o._data=t=[[]]),en=t[0],ct=en.length;let m=t;if(te==2){m=t.slice();let h=m[0]=Array(ct);for(let b=0;b<ct;b++)h[b]=b}o._data=t=m}if(xo(!0),st("\
setData"),te==2&&(_o=!0),f!==!1){let m=E;m.auto(o,nl)?Cs():Cn(C,m.min,m.max),Bn=Bn||j.left>=0,Vt=!0,So()}}o.setData=pi;function Cs(){nl=!0;let i,f;l==1&&(ct>0?(tt=Ml[0]=0,nt=Ml[1]=ct-1,i=t[0][tt],f=t[0][nt],
te==2?(i=tt,f=nt):i==f&&(te==3?[i,f]=hs(i,i,E.log,!1):te==4?[i,f]=Jr(i,i,E.log,!1):E.time?f=i+Xe(86400/P):[i,f]=ds(i,f,Qr,!0))):(tt=Ml[0]=i=null,nt=Ml[1]=f=null)),Cn(C,i,f)}let Tl,ko,As,Ps,Ns,Ls,Os,Ds,
Rs,Et;function mi(i,f,m,h,b,w){i??=Va,m??=Yr,h??="butt",b??=Va,w??="round",i!=Tl&&(g.strokeStyle=Tl=i),b!=ko&&(g.fillStyle=ko=b),f!=As&&(g.lineWidth=As=f),w!=Ns&&(g.lineJoin=Ns=w),h!=Ls&&(g.lineCap=Ls=
h),m!=Ps&&g.setLineDash(Ps=m)}function hi(i,f,m,h){f!=ko&&(g.fillStyle=ko=f),i!=Os&&(g.font=Os=i),m!=Ds&&(g.textAlign=Ds=m),h!=Rs&&(g.textBaseline=Rs=h)}function qs(i,f,m,h,b=0){if(h.length>0&&i.auto(
o,nl)&&(f==null||f.min==null)){let w=de(tt,0),v=de(nt,h.length-1),x=m.min==null?Rd(h,w,v,b,i.distr==3):[m.min,m.max];i.min=un(i.min,m.min=x[0]),i.max=St(i.max,m.max=x[1])}}let $i={min:null,max:null};function ef(){
for(let h in M){let b=M[h];V[h]==null&&(b.min==null||V[C]!=null&&b.auto(o,nl))&&(V[h]=$i)}for(let h in M){let b=M[h];V[h]==null&&b.from!=null&&V[b.from]!=null&&(V[h]=$i)}V[C]!=null&&xo(!0);let i={};for(let h in V){
let b=V[h];if(b!=null){let w=i[h]=Bo(M[h],Vd);if(b.min!=null)Qe(w,b);else if(h!=C||l==2)if(ct==0&&w.from==null){let v=w.range(o,null,null,h);w.min=v[0],w.max=v[1]}else w.min=ke,w.max=-ke}}if(ct>0){y.forEach(
(h,b)=>{if(l==1){let w=h.scale,v=V[w];if(v==null)return;let x=i[w];if(b==0){let T=x.range(o,x.min,x.max,w);x.min=T[0],x.max=T[1],tt=cn(x.min,t[0]),nt=cn(x.max,t[0]),nt-tt>1&&(t[0][tt]<x.min&&tt++,t[0][nt]>
x.max&&nt--),h.min=en[tt],h.max=en[nt]}else h.show&&h.auto&&qs(x,v,h,t[b],h.sorted);h.idxs[0]=tt,h.idxs[1]=nt}else if(b>0&&h.show&&h.auto){let[w,v]=h.facets,x=w.scale,T=v.scale,[L,O]=t[b],F=i[x],Q=i[T];
F!=null&&qs(F,V[x],w,L,w.sorted),Q!=null&&qs(Q,V[T],v,O,v.sorted),h.min=v.min,h.max=v.max}});for(let h in i){let b=i[h],w=V[h];if(b.from==null&&(w==null||w.min==null)){let v=b.range(o,b.min==ke?null:b.
min,b.max==-ke?null:b.max,h);b.min=v[0],b.max=v[1]}}}for(let h in i){let b=i[h];if(b.from!=null){let w=i[b.from];if(w.min==null)b.min=b.max=null;else{let v=b.range(o,w.min,w.max,h);b.min=v[0],b.max=v[1]}}}
let f={},m=!1;for(let h in i){let b=i[h],w=M[h];if(w.min!=b.min||w.max!=b.max){w.min=b.min,w.max=b.max;let v=w.distr;w._min=v==3?xn(w.min):v==4?Pr(w.min,w.asinh):v==100?w.fwd(w.min):w.min,w._max=v==3?
xn(w.max):v==4?Pr(w.max,w.asinh):v==100?w.fwd(w.max):w.max,f[h]=m=!0}}if(m){y.forEach((h,b)=>{l==2?b>0&&f.y&&(h._paths=null):f[h.scale]&&(h._paths=null)});for(let h in f)_o=!0,st("setScale",h);bt&&j.left>=
0&&(Bn=Vt=!0)}for(let h in V)V[h]=null}function tf(i){let f=Hr(tt-1,0,ct-1),m=Hr(nt+1,0,ct-1);for(;i[f]==null&&f>0;)f--;for(;i[m]==null&&m<ct-1;)m++;return[f,m]}function nf(){if(ct>0){let i=y.some(f=>f.
_focus)&&Et!=pn.alpha;i&&(g.globalAlpha=Et=pn.alpha),y.forEach((f,m)=>{if(m>0&&f.show&&(gi(m,!1),gi(m,!0),f._paths==null)){let h=Et;Et!=f.alpha&&(g.globalAlpha=Et=f.alpha);let b=l==2?[0,t[m][0].length-
1]:tf(t[m]);f._paths=f.paths(o,m,b[0],b[1]),Et!=h&&(g.globalAlpha=Et=h)}}),y.forEach((f,m)=>{if(m>0&&f.show){let h=Et;Et!=f.alpha&&(g.globalAlpha=Et=f.alpha),f._paths!=null&&_i(m,!1);{let b=f._paths!=
null?f._paths.gaps:null,w=f.points.show(o,m,tt,nt,b),v=f.points.filter(o,m,w,b);(w||v)&&(f.points._paths=f.points.paths(o,m,tt,nt,v),_i(m,!0))}Et!=h&&(g.globalAlpha=Et=h),st("drawSeries",m)}}),i&&(g.globalAlpha=
Et=1)}}function gi(i,f){let m=f?y[i].points:y[i];m._stroke=m.stroke(o,i),m._fill=m.fill(o,i)}function _i(i,f){let m=f?y[i].points:y[i],{stroke:h,fill:b,clip:w,flags:v,_stroke:x=m._stroke,_fill:T=m._fill,
_width:L=m.width}=m._paths;L=xe(L*he,3);let O=null,F=L%2/2;f&&T==null&&(T=L>0?"#fff":x);let Q=m.pxAlign==1&&F>0;if(Q&&g.translate(F,F),!f){let pe=Ot-L/2,ue=Bt-L/2,le=Tt+L,U=Xt+L;O=new Path2D,O.rect(pe,
ue,le,U)}f?Fs(x,L,m.dash,m.cap,T,h,b,v,w):of(i,x,L,m.dash,m.cap,T,h,b,v,O,w),Q&&g.translate(-F,-F)}function of(i,f,m,h,b,w,v,x,T,L,O){let F=!1;T!=0&&N.forEach((Q,pe)=>{if(Q.series[0]==i){let ue=y[Q.series[1]],
le=t[Q.series[1]],U=(ue._paths||wl).band;Fn(U)&&(U=Q.dir==1?U[0]:U[1]);let I,Ce=null;ue.show&&U&&Fd(le,tt,nt)?(Ce=Q.fill(o,pe)||w,I=ue._paths.clip):U=null,Fs(f,m,h,b,Ce,v,x,T,L,O,I,U),F=!0}}),F||Fs(f,
m,h,b,w,v,x,T,L,O)}let bi=Vo|Wr;function Fs(i,f,m,h,b,w,v,x,T,L,O,F){mi(i,f,m,h,b),(T||L||F)&&(g.save(),T&&g.clip(T),L&&g.clip(L)),F?(x&bi)==bi?(g.clip(F),O&&g.clip(O),Cl(b,v),El(i,w,f)):x&Wr?(Cl(b,v),
g.clip(F),El(i,w,f)):x&Vo&&(g.save(),g.clip(F),O&&g.clip(O),Cl(b,v),g.restore(),El(i,w,f)):(Cl(b,v),El(i,w,f)),(T||L||F)&&g.restore()}function El(i,f,m){m>0&&(f instanceof Map?f.forEach((h,b)=>{g.strokeStyle=
Tl=b,g.stroke(h)}):f!=null&&i&&g.stroke(f))}function Cl(i,f){f instanceof Map?f.forEach((m,h)=>{g.fillStyle=ko=h,g.fill(m)}):f!=null&&i&&g.fill(f)}function lf(i,f,m,h){let b=R[i],w;if(h<=0)w=[0,0];else{
let v=b._space=b.space(o,i,f,m,h),x=b._incrs=b.incrs(o,i,f,m,h,v);w=sm(f,m,x,h,v)}return b._found=w}function Hs(i,f,m,h,b,w,v,x,T,L){let O=v%2/2;S==1&&g.translate(O,O),mi(x,v,T,L,x),g.beginPath();let F,
Q,pe,ue,le=b+(h==0||h==3?-w:w);m==0?(Q=b,ue=le):(F=b,pe=le);for(let U=0;U<i.length;U++)f[U]!=null&&(m==0?F=pe=i[U]:Q=ue=i[U],g.moveTo(F,Q),g.lineTo(pe,ue));g.stroke(),S==1&&g.translate(-O,-O)}function sf(i){
let f=!0;return R.forEach((m,h)=>{if(!m.show)return;let b=M[m.scale];if(b.min==null){m._show&&(f=!1,m._show=!1,xo(!1));return}else m._show||(f=!1,m._show=!0,xo(!1));let w=m.side,v=w%2,{min:x,max:T}=b,
[L,O]=lf(h,x,T,v==0?Z:q);if(O==0)return;let F=b.distr==2,Q=m._splits=m.splits(o,h,x,T,L,O,F),pe=b.distr==2?Q.map(I=>en[I]):Q,ue=b.distr==2?en[Q[1]]-en[Q[0]]:L,le=m._values=m.values(o,m.filter(o,pe,h,O,
ue),h,O,ue);m._rotate=w==2?m.rotate(o,le,h,O):0;let U=m._size;m._size=Yt(m.size(o,le,h,i)),U!=null&&m._size!=U&&(f=!1)}),f}function rf(i){let f=!0;return di.forEach((m,h)=>{let b=m(o,h,Un,i);b!=Tn[h]&&
(f=!1),Tn[h]=b}),f}function af(){for(let i=0;i<R.length;i++){let f=R[i];if(!f.show||!f._show)continue;let m=f.side,h=m%2,b,w,v=f.stroke(o,i),x=m==0||m==3?-1:1,[T,L]=f._found;if(f.label!=null){let vt=f.
labelGap*x,qt=Xe((f._lpos+vt)*he);hi(f.labelFont[0],v,"center",m==2?"top":Ba),g.save(),h==1?(b=w=0,g.translate(qt,Xe(Bt+Xt/2)),g.rotate((m==3?-us:us)/2)):(b=Xe(Ot+Tt/2),w=qt);let Qn=Lc(f.label)?f.label(
o,i,T,L):f.label;g.fillText(Qn,b,w),g.restore()}if(L==0)continue;let O=M[f.scale],F=h==0?Tt:Xt,Q=h==0?Ot:Bt,pe=f._splits,ue=O.distr==2?pe.map(vt=>en[vt]):pe,le=O.distr==2?en[pe[1]]-en[pe[0]]:T,U=f.ticks,
I=f.border,Ce=U.show?U.size:0,We=Xe(Ce*he),rt=Xe((f.alignTo==2?f._size-Ce-f.gap:f.gap)*he),be=f._rotate*-us/180,ze=A(f._pos*he),Dt=(We+rt)*x,yt=ze+Dt;w=h==0?yt:0,b=h==1?yt:0;let Gt=f.font[0],tn=f.align==
1?Ho:f.align==2?Er:be>0?Ho:be<0?Er:h==0?"center":m==3?Er:Ho,$n=be||h==1?"middle":m==2?"top":Ba;hi(Gt,v,tn,$n);let Rt=f.font[1]*f.lineGap,Jt=pe.map(vt=>A(c(vt,O,F,Q))),nn=f._values;for(let vt=0;vt<nn.length;vt++){
let qt=nn[vt];if(qt!=null){h==0?b=Jt[vt]:w=Jt[vt],qt=""+qt;let Qn=qt.indexOf(`
`)==-1?[qt]:qt.split(/\n/gm);for(let kt=0;kt<Qn.length;kt++){let Fi=Qn[kt];be?(g.save(),g.translate(b,w+kt*Rt),g.rotate(be),g.fillText(Fi,0,0),g.restore()):g.fillText(Fi,b,w+kt*Rt)}}}U.show&&Hs(Jt,U.filter(
o,ue,i,L,le),h,m,ze,We,xe(U.width*he,3),U.stroke(o,i),U.dash,U.cap);let gn=f.grid;gn.show&&Hs(Jt,gn.filter(o,ue,i,L,le),h,h==0?2:1,h==0?Bt:Ot,h==0?Xt:Tt,xe(gn.width*he,3),gn.stroke(o,i),gn.dash,gn.cap),
I.show&&Hs([ze],[1],h==0?1:0,h==0?1:2,h==1?Bt:Ot,h==1?Xt:Tt,xe(I.width*he,3),I.stroke(o,i),I.dash,I.cap)}st("drawAxes")}function xo(i){y.forEach((f,m)=>{m>0&&(f._paths=null,i&&(l==1?(f.min=null,f.max=
null):f.facets.forEach(h=>{h.min=null,h.max=null})))})}let Al=!1,js=!1,ol=[];function cf(){js=!1;for(let i=0;i<ol.length;i++)st(...ol[i]);ol.length=0}function So(){Al||(Zd(wi),Al=!0)}function uf(i,f=!1){
Al=!0,js=f,i(o),wi(),f&&ol.length>0&&queueMicrotask(cf)}o.batch=uf;function wi(){if(Ts&&(ef(),Ts=!1),_o&&(Gu(),_o=!1),xl){if(Ne(_,Ho,Se),Ne(_,"top",Ye),Ne(_,$l,Z),Ne(_,gl,q),Ne(k,Ho,Se),Ne(k,"top",Ye),
Ne(k,$l,Z),Ne(k,gl,q),Ne(p,$l,wn),Ne(p,gl,In),$.width=Xe(wn*he),$.height=Xe(In*he),R.forEach(({_el:i,_show:f,_size:m,_pos:h,side:b})=>{if(i!=null)if(f){let w=b===3||b===0?m:0,v=b%2==1;Ne(i,v?"left":"t\
op",h-w),Ne(i,v?"width":"height",m),Ne(i,v?"top":"left",v?Ye:Se),Ne(i,v?"height":"width",v?q:Z),qr(i,io)}else jt(i,io)}),Tl=ko=As=Ns=Ls=Os=Ds=Rs=Ps=null,Et=1,rl(!0),Se!=go||Ye!=Wn||Z!=dn||q!=zn){xo(!1);
let i=Z/dn,f=q/zn;if(bt&&!Bn&&j.left>=0){j.left*=i,j.top*=f,Mo&&_n(Mo,Xe(j.left),0,Z,q),To&&_n(To,0,Xe(j.top),Z,q);for(let m=0;m<Ut.length;m++){let h=Ut[m];h!=null&&(yo[m]*=i,vo[m]*=f,_n(h,Yt(yo[m]),Yt(
vo[m]),Z,q))}}if(Ee.show&&!Sl&&Ee.left>=0&&Ee.width>0){Ee.left*=i,Ee.width*=i,Ee.top*=f,Ee.height*=f;for(let m in Us)Ne(Ao,m,Ee[m])}go=Se,Wn=Ye,dn=Z,zn=q}st("setSize"),xl=!1}wn>0&&In>0&&(g.clearRect(0,
0,$.width,$.height),st("drawClear"),G.forEach(i=>i()),st("draw")),Ee.show&&Sl&&(Pl(Ee),Sl=!1),bt&&Bn&&(Jn(null,!0,!1),Bn=!1),oe.show&&oe.live&&Vt&&(Bs(),Vt=!1),a||(a=!0,o.status=1,st("ready")),nl=!1,Al=
!1}o.redraw=(i,f)=>{_o=f||!1,i!==!1?Cn(C,E.min,E.max):So()};function Is(i,f){let m=M[i];if(m.from==null){if(ct==0){let h=m.range(o,f.min,f.max,i);f.min=h[0],f.max=h[1]}if(f.min>f.max){let h=f.min;f.min=
f.max,f.max=h}if(ct>1&&f.min!=null&&f.max!=null&&f.max-f.min<1e-16)return;i==C&&m.distr==2&&ct>0&&(f.min=cn(f.min,t[0]),f.max=cn(f.max,t[0]),f.min==f.max&&f.max++),V[i]=f,Ts=!0,So()}}o.setScale=Is;let Ws,
zs,Mo,To,yi,vi,Eo,Co,ki,xi,Te,De,En=!1,ut=j.drag,ot=ut.x,lt=ut.y;bt&&(j.x&&(Ws=Kt(vd,k)),j.y&&(zs=Kt(kd,k)),E.ori==0?(Mo=Ws,To=zs):(Mo=zs,To=Ws),Te=j.left,De=j.top);let Ee=o.select=Qe({show:!0,over:!0,
left:0,width:0,top:0,height:0},e.select),Ao=Ee.show?Kt(yd,Ee.over?k:_):null;function Pl(i,f){if(Ee.show){for(let m in i)Ee[m]=i[m],m in Us&&Ne(Ao,m,i[m]);f!==!1&&st("setSelect")}}o.setSelect=Pl;function ff(i){
if(y[i].show)Ke&&qr(He[i],io);else if(Ke&&jt(He[i],io),bt){let m=wo?Ut[0]:Ut[i];m!=null&&_n(m,-10,-10,Z,q)}}function Cn(i,f,m){Is(i,{min:f,max:m})}function mn(i,f,m,h){f.focus!=null&&$f(i),f.show!=null&&
y.forEach((b,w)=>{w>0&&(i==w||i==null)&&(b.show=f.show,ff(w),l==2?(Cn(b.facets[0].scale,null,null),Cn(b.facets[1].scale,null,null)):Cn(b.scale,null,null),So())}),m!==!1&&st("setSeries",i,f),h&&il("set\
Series",o,i,f)}o.setSeries=mn;function df(i,f){Qe(N[i],f)}function pf(i,f){i.fill=se(i.fill||null),i.dir=de(i.dir,-1),f=f??N.length,N.splice(f,0,i)}function mf(i){i==null?N.length=0:N.splice(i,1)}o.addBand=
pf,o.setBand=df,o.delBand=mf;function hf(i,f){y[i].alpha=f,bt&&Ut[i]!=null&&(Ut[i].style.opacity=f),Ke&&He[i]&&(He[i].style.opacity=f)}let yn,An,Gn,Po={focus:!0};function $f(i){if(i!=Gn){let f=i==null,
m=pn.alpha!=1;y.forEach((h,b)=>{if(l==1||b>0){let w=f||b==0||b==i;h._focus=f?null:w,m&&hf(b,w?1:pn.alpha)}}),Gn=i,m&&So()}}Ke&&bo&&wt(Ja,$e,i=>{j._lock||(Vn(i),Gn!=null&&mn(null,Po,!0,Ge.setSeries))});
function hn(i,f,m){let h=M[f];m&&(i=i/he-(h.ori==1?Ye:Se));let b=Z;h.ori==1&&(b=q,i=b-i),h.dir==-1&&(i=b-i);let w=h._min,v=h._max,x=i/b,T=w+(v-w)*x,L=h.distr;return L==3?Wo(10,T):L==4?jd(T,h.asinh):L==
100?h.bwd(T):T}function gf(i,f){let m=hn(i,C,f);return cn(m,t[0],tt,nt)}o.valToIdx=i=>cn(i,t[0]),o.posToIdx=gf,o.posToVal=hn,o.valToPos=(i,f,m)=>M[f].ori==0?s(i,M[f],m?Tt:Z,m?Ot:0):r(i,M[f],m?Xt:q,m?Bt:
0),o.setCursor=(i,f,m)=>{Te=i.left,De=i.top,Jn(null,f,m)};function Si(i,f){Ne(Ao,Ho,Ee.left=i),Ne(Ao,$l,Ee.width=f)}function Mi(i,f){Ne(Ao,"top",Ee.top=i),Ne(Ao,gl,Ee.height=f)}let ll=E.ori==0?Si:Mi,sl=E.
ori==1?Si:Mi;function _f(){if(Ke&&oe.live)for(let i=l==2?1:0;i<y.length;i++){if(i==0&&zt)continue;let f=oe.values[i],m=0;for(let h in f)fn[i][m++].firstChild.nodeValue=f[h]}}function Bs(i,f){if(i!=null&&
(i.idxs?i.idxs.forEach((m,h)=>{_e[h]=m}):Bd(i.idx)||_e.fill(i.idx),oe.idx=_e[0]),Ke&&oe.live){for(let m=0;m<y.length;m++)(m>0||l==1&&!zt)&&bf(m,_e[m]);_f()}Vt=!1,f!==!1&&st("setLegend")}o.setLegend=Bs;
function bf(i,f){let m=y[i],h=i==0&&te==2?en:t[i],b;zt?b=m.values(o,i,f)??Mn:(b=m.value(o,f==null?null:h[f],i,f),b=b==null?Mn:{_:b}),oe.values[i]=b}function Jn(i,f,m){ki=Te,xi=De,[Te,De]=j.move(o,Te,De),
j.left=Te,j.top=De,bt&&(Mo&&_n(Mo,Xe(Te),0,Z,q),To&&_n(To,0,Xe(De),Z,q));let h,b=tt>nt;yn=ke,An=null;let w=E.ori==0?Z:q,v=E.ori==1?Z:q;if(Te<0||ct==0||b){h=j.idx=null;for(let x=0;x<y.length;x++){let T=Ut[x];
T!=null&&_n(T,-10,-10,Z,q)}bo&&mn(null,Po,!0,i==null&&Ge.setSeries),oe.live&&(_e.fill(h),Vt=!0)}else{let x,T,L;l==1&&(x=E.ori==0?Te:De,T=hn(x,C),h=j.idx=cn(T,t[0],tt,nt),L=H(t[0][h],E,w,0));let O=-10,
F=-10,Q=0,pe=0,ue=!0,le="",U="";for(let I=l==2?1:0;I<y.length;I++){let Ce=y[I],We=_e[I],rt=We==null?null:l==1?t[I][We]:t[I][1][We],be=j.dataIdx(o,I,h,T),ze=be==null?null:l==1?t[I][be]:t[I][1][be];if(Vt=
Vt||ze!=rt||be!=We,_e[I]=be,I>0&&Ce.show){let Dt=be==null?-10:be==h?L:H(l==1?t[0][be]:t[I][0][be],E,w,0),yt=ze==null?-10:J(ze,l==1?M[Ce.scale]:M[Ce.facets[1].scale],v,0);if(bo&&ze!=null){let Gt=E.ori==
1?Te:De,tn=et(pn.dist(o,I,be,yt,Gt));if(tn<yn){let $n=pn.bias;if($n!=0){let Rt=hn(Gt,Ce.scale),Jt=ze>=0?1:-1,nn=Rt>=0?1:-1;nn==Jt&&(nn==1?$n==1?ze>=Rt:ze<=Rt:$n==1?ze<=Rt:ze>=Rt)&&(yn=tn,An=I)}else yn=
tn,An=I}}if(Vt||wo){let Gt,tn;E.ori==0?(Gt=Dt,tn=yt):(Gt=yt,tn=Dt);let $n,Rt,Jt,nn,gn,vt,qt=!0,Qn=ht.bbox;if(Qn!=null){qt=!1;let kt=Qn(o,I);Jt=kt.left,nn=kt.top,$n=kt.width,Rt=kt.height}else Jt=Gt,nn=
tn,$n=Rt=ht.size(o,I);if(vt=ht.fill(o,I),gn=ht.stroke(o,I),wo)I==An&&yn<=pn.prox&&(O=Jt,F=nn,Q=$n,pe=Rt,ue=qt,le=vt,U=gn);else{let kt=Ut[I];kt!=null&&(yo[I]=Jt,vo[I]=nn,tc(kt,$n,Rt,qt),Xa(kt,vt,gn),_n(
kt,Yt(Jt),Yt(nn),Z,q))}}}}if(wo){let I=pn.prox,Ce=Gn==null?yn<=I:yn>I||An!=Gn;if(Vt||Ce){let We=Ut[0];We!=null&&(yo[0]=O,vo[0]=F,tc(We,Q,pe,ue),Xa(We,le,U),_n(We,Yt(O),Yt(F),Z,q))}}}if(Ee.show&&En)if(i!=
null){let[x,T]=Ge.scales,[L,O]=Ge.match,[F,Q]=i.cursor.sync.scales,pe=i.cursor.drag;if(ot=pe._x,lt=pe._y,ot||lt){let{left:ue,top:le,width:U,height:I}=i.select,Ce=i.scales[F].ori,We=i.posToVal,rt,be,ze,
Dt,yt,Gt=x!=null&&L(x,F),tn=T!=null&&O(T,Q);Gt&&ot?(Ce==0?(rt=ue,be=U):(rt=le,be=I),ze=M[x],Dt=H(We(rt,F),ze,w,0),yt=H(We(rt+be,F),ze,w,0),ll(un(Dt,yt),et(yt-Dt))):ll(0,w),tn&&lt?(Ce==1?(rt=ue,be=U):(rt=
le,be=I),ze=M[T],Dt=J(We(rt,Q),ze,v,0),yt=J(We(rt+be,Q),ze,v,0),sl(un(Dt,yt),et(yt-Dt))):sl(0,v)}else Gs()}else{let x=et(ki-yi),T=et(xi-vi);if(E.ori==1){let Q=x;x=T,T=Q}ot=ut.x&&x>=ut.dist,lt=ut.y&&T>=
ut.dist;let L=ut.uni;L!=null?ot&&lt&&(ot=x>=L,lt=T>=L,!ot&&!lt&&(T>x?lt=!0:ot=!0)):ut.x&&ut.y&&(ot||lt)&&(ot=lt=!0);let O,F;ot&&(E.ori==0?(O=Eo,F=Te):(O=Co,F=De),ll(un(O,F),et(F-O)),lt||sl(0,v)),lt&&(E.
ori==1?(O=Eo,F=Te):(O=Co,F=De),sl(un(O,F),et(F-O)),ot||ll(0,w)),!ot&&!lt&&(ll(0,0),sl(0,0))}if(ut._x=ot,ut._y=lt,i==null){if(m){if(qi!=null){let[x,T]=Ge.scales;Ge.values[0]=x!=null?hn(E.ori==0?Te:De,x):
null,Ge.values[1]=T!=null?hn(E.ori==1?Te:De,T):null}il(Cr,o,Te,De,Z,q,h)}if(bo){let x=m&&Ge.setSeries,T=pn.prox;Gn==null?yn<=T&&mn(An,Po,!0,x):yn>T?mn(null,Po,!0,x):An!=Gn&&mn(An,Po,!0,x)}}Vt&&(oe.idx=
h,Bs()),f!==!1&&st("setCursor")}let Pn=null;Object.defineProperty(o,"rect",{get(){return Pn==null&&rl(!1),Pn}});function rl(i=!1){i?Pn=null:(Pn=k.getBoundingClientRect(),st("syncRect",Pn))}function Ti(i,f,m,h,b,w,v){
j._lock||En&&i!=null&&i.movementX==0&&i.movementY==0||(Vs(i,f,m,h,b,w,v,!1,i!=null),i!=null?Jn(null,!0,!0):Jn(f,!0,!1))}function Vs(i,f,m,h,b,w,v,x,T){if(Pn==null&&rl(!1),Vn(i),i!=null)m=i.clientX-Pn.
left,h=i.clientY-Pn.top;else{if(m<0||h<0){Te=-10,De=-10;return}let[L,O]=Ge.scales,F=f.cursor.sync,[Q,pe]=F.values,[ue,le]=F.scales,[U,I]=Ge.match,Ce=f.axes[0].side%2==1,We=E.ori==0?Z:q,rt=E.ori==1?Z:q,
be=Ce?w:b,ze=Ce?b:w,Dt=Ce?h:m,yt=Ce?m:h;if(ue!=null?m=U(L,ue)?c(Q,M[L],We,0):-10:m=We*(Dt/be),le!=null?h=I(O,le)?c(pe,M[O],rt,0):-10:h=rt*(yt/ze),E.ori==1){let Gt=m;m=h,h=Gt}}T&&(f==null||f.cursor.event.
type==Cr)&&((m<=1||m>=Z-1)&&(m=so(m,Z)),(h<=1||h>=q-1)&&(h=so(h,q))),x?(yi=m,vi=h,[Eo,Co]=j.move(o,m,h)):(Te=m,De=h)}let Us={width:0,height:0,left:0,top:0};function Gs(){Pl(Us,!1)}let Ei,Ci,Ai,Pi;function Ni(i,f,m,h,b,w,v){
En=!0,ot=lt=ut._x=ut._y=!1,Vs(i,f,m,h,b,w,v,!0,!1),i!=null&&(wt(Ar,Dr,Li,!1),il(Ua,o,Eo,Co,Z,q,null));let{left:x,top:T,width:L,height:O}=Ee;Ei=x,Ci=T,Ai=L,Pi=O}function Li(i,f,m,h,b,w,v){En=ut._x=ut._y=
!1,Vs(i,f,m,h,b,w,v,!1,!0);let{left:x,top:T,width:L,height:O}=Ee,F=L>0||O>0,Q=Ei!=x||Ci!=T||Ai!=L||Pi!=O;if(F&&Q&&Pl(Ee),ut.setScale&&F&&Q){let pe=x,ue=L,le=T,U=O;if(E.ori==1&&(pe=T,ue=O,le=x,U=L),ot&&
Cn(C,hn(pe,C),hn(pe+ue,C)),lt)for(let I in M){let Ce=M[I];I!=C&&Ce.from==null&&Ce.min!=ke&&Cn(I,hn(le+U,I),hn(le,I))}Gs()}else j.lock&&(j._lock=!j._lock,Jn(f,!0,i!=null));i!=null&&($o(Ar,Dr),il(Ar,o,Te,
De,Z,q,null))}function wf(i,f,m,h,b,w,v){if(j._lock)return;Vn(i);let x=En;if(En){let T=!0,L=!0,O=10,F,Q;E.ori==0?(F=ot,Q=lt):(F=lt,Q=ot),F&&Q&&(T=Te<=O||Te>=Z-O,L=De<=O||De>=q-O),F&&T&&(Te=Te<Eo?0:Z),
Q&&L&&(De=De<Co?0:q),Jn(null,!0,!0),En=!1}Te=-10,De=-10,_e.fill(null),Jn(null,!0,!0),x&&(En=x)}function Oi(i,f,m,h,b,w,v){j._lock||(Vn(i),Cs(),Gs(),i!=null&&il(Qa,o,Te,De,Z,q,null))}function Di(){R.forEach(
rm),Es(o.width,o.height,!0)}ao(fs,Io,Di);let No={};No.mousedown=Ni,No.mousemove=Ti,No.mouseup=Li,No.dblclick=Oi,No.setSeries=(i,f,m,h)=>{let b=Ge.match[2];m=b(o,f,m),m!=-1&&mn(m,h,!0,!1)},bt&&(wt(Ua,k,
Ni),wt(Cr,k,Ti),wt(Ga,k,i=>{Vn(i),rl(!1)}),wt(Ja,k,wf),wt(Qa,k,Oi),zr.add(o),o.syncRect=rl);let Nl=o.hooks=e.hooks||{};function st(i,f,m){js?ol.push([i,f,m]):i in Nl&&Nl[i].forEach(h=>{h.call(null,o,f,
m)})}(e.plugins||[]).forEach(i=>{for(let f in i.hooks)Nl[f]=(Nl[f]||[]).concat(i.hooks[f])});let Ri=(i,f,m)=>m,Ge=Qe({key:null,setSeries:!1,filters:{pub:rc,sub:rc},scales:[C,y[1]?y[1].scale:null],match:[
ic,ic,Ri],values:[null,null]},j.sync);Ge.match.length==2&&Ge.match.push(Ri),j.sync=Ge;let qi=Ge.key,Js=ou(qi);function il(i,f,m,h,b,w,v){Ge.filters.pub(i,f,m,h,b,w,v)&&Js.pub(i,f,m,h,b,w,v)}Js.sub(o);
function yf(i,f,m,h,b,w,v){Ge.filters.sub(i,f,m,h,b,w,v)&&No[i](null,f,m,h,b,w,v)}o.pub=yf;function vf(){Js.unsub(o),zr.delete(o),jn.clear(),Fr(fs,Io,Di),u.remove(),$e?.remove(),st("destroy")}o.destroy=
vf;function Qs(){st("init",e,t),pi(t||e.data,!1),V[C]?Is(C,V[C]):Cs(),Sl=Ee.show&&(Ee.width>0||Ee.height>0),Bn=Vt=!0,Es(e.width,e.height)}return y.forEach(fi),R.forEach(Xu),n?n instanceof HTMLElement?
(n.appendChild(u),Qs()):n(o,Qs):Qs(),o}at.assign=Qe;at.fmtNum=Kr;at.rangeNum=ds;at.rangeLog=hs;at.rangeAsinh=Jr;at.orient=uo;at.pxRatio=he;at.join=Yd;at.fmtDate=Zr,at.tzDate=ap;at.sync=ou;{at.addGap=Bp,
at.clipGaps=_s;let e=at.paths={points:cu};e.linear=fu,e.stepped=Gp,e.bars=Jp,e.spline=Kp}var hu=150,Qo=[.001,.01,.1,1,10,60,600,3600,21600,86400,604800],Ko=e=>getComputedStyle(document.documentElement).getPropertyValue(`--${e}`).trim();function vl(e){let{title:t,times:n,lines:o,format:l,log:s}=e,
r=Ae(null),c=Ae(void 0),a=Ae(e),[u,$]=ne(null);a.current=e,Be(()=>{let p=r.current,_=new at({...im(()=>a.current,$),width:p.clientWidth,height:hu},[[]],p);c.current=_;let k=new ResizeObserver(()=>_.setSize(
{width:p.clientWidth,height:hu})),S=()=>_.redraw(!1,!0);return k.observe(p),addEventListener("theme",S),document.fonts.ready.then(S),()=>{k.disconnect(),removeEventListener("theme",S),_.destroy()}},[]),
Be(()=>{let p=o.map(({values:_})=>s?_.map(k=>k===null?k:Math.max(k,Qo[0])):_);c.current?.setData([n,...p])},[n]);let g=({values:p})=>(u===null?p.findLast(_=>_!==null):p[u])??null;return d`<section class="card plot">
		<header>
			<h2>${t}</h2>
			<div class="aside">${u!==null&&n[u]&&Ht(n[u])}</div>
		</header>
		<div class="legend">
			${o.map(p=>d`
				<span class="key ${p.colour}">${p.label} <b>${l(g(p))}</b></span>
			`)}
		</div>
		<div class="canvas" ref=${r} role="img" aria-label="${t}, over time"></div>
	</section>`}function im(e,t){let{lines:n,log:o,tick:l}=e(),s={stroke:()=>Ko("muted"),font:"11px Inter, sans-serif",ticks:{show:!1}};return{legend:{show:!1},padding:[12,16,0,0],cursor:{y:!1,drag:{x:!1},
sync:{key:"time"},points:{size:6}},scales:{y:o?{distr:3,range:(c,a,u)=>{let $=Math.min(Qo.findLastIndex(p=>p<=(a??.01)),Qo.length-2),g=Qo.find((p,_)=>_>$&&p>=(u??1))??u;return[Qo[Math.max($,0)],g]}}:{
range:(c,a,u)=>[0,Math.max((u??0)*1.1,4)]}},axes:[{...s,size:26,space:70,grid:{show:!1},values:(c,a,u,$,g)=>a.map(p=>g>=86400||fl(p)==="00:00"?ga(p):fl(p))},{...s,size:60,space:28,grid:{stroke:()=>Ko(
"line"),width:1},values:(c,a)=>a.map(u=>u===null?"":l(u)),...o&&{splits:(c,a,u,$)=>Qo.filter(g=>g>=u&&g<=$),filter:(c,a)=>a}}],series:[{},...n.map(c=>({width:1.5,stroke:()=>Ko(c.colour),fill:c.filled?
()=>`${Ko(c.colour)}1f`:void 0,points:{show:!1,size:3,fill:()=>Ko(c.colour),filter:am}}))],hooks:{setCursor:[c=>t(c.cursor.idx??null)],draw:[c=>cm(c,e().marks)]}}}function am(e,t){let n=Array.from(e.data[t]??
[]);return n.flatMap((o,l)=>o!==null&&(n[l-1]??n[l+1]??null)===null?[l]:[])}function cm(e,t){let{ctx:n,bbox:o}=e,l=at.pxRatio;n.save(),n.strokeStyle=n.fillStyle=Ko("muted"),n.lineWidth=l,n.font=`${10*
l}px Inter, sans-serif`,n.textAlign="center",n.textBaseline="bottom",n.setLineDash([2*l,3*l]);let s=-1/0;for(let{at:r,kind:c}of t){let a=Math.min(Math.round(e.valToPos(r,"x",!0)),o.left+o.width);if(!(a>=
o.left))continue;n.beginPath(),n.moveTo(a,o.top),n.lineTo(a,o.top+o.height),n.stroke();let u=Math.max(a,o.left+14*l);u-s>40*l&&n.fillText(c,s=u,o.top)}n.restore()}var $u=[["hour","Hour"],["day","Day"],["week","Week"]];function fo(e){return $u.some(([t])=>t===e.range)?e.range:"hour"}function po({range:e}){return d`<${Oo} label="Time range" options=${$u} param="range" value=${e} />`}
function Yo(e,t){return Y(je("history",{range:e,...t}),e==="hour"?pt*2:gt)}function vs(e,t){if(!e)return null;let n=e[t].slice(-1-Math.ceil(60/e.step),-1).filter(o=>o!==null);return n.length?n.reduce(
(o,l)=>o+l)*60/(n.length*e.step):null}var um=30;function gu(e){let{from:t,step:n,pushed:o}=e,l=no()-(t+(o.length-1)*n),s=o.length-+(l<30),r=Math.max(Math.min(o.findIndex(u=>u!==null)-1,s-um),0),c=u=>(u??
[]).slice(r,s),a=u=>c(u.map(($,g)=>$===null?$:$*60/(g===u.length-1?Math.min(l,n):n)));return{times:c(o).map((u,$)=>t+(r+$)*n),pushed:a(o),done:a(e.done),failed:a(e.failed),waiting:c(e.waiting),wait_p50:c(
e.wait_p50),wait_p95:c(e.wait_p95),run_p50:c(e.run_p50),run_p95:c(e.run_p95)}}function Zo({history:e,backlog:t=!0}){let{data:n}=e,o=on(()=>n&&gu(n),[n]);if(!n||!o)return d`<div class="plots absent"><${me} of=${e} /></div>`;
if(!n.tracked)return d`<${X}>
			<${ae} title="No history">
				Nothing has happened here lately, or it is not among the 200 busiest, which have a history of their own.
			<//>
		<//>`;let l={times:o.times,marks:n.marks,format:Pt,tick:to},s=[{label:"In",colour:"faint",values:o.pushed},{label:"Done",colour:"accent",values:o.done,filled:!0},{label:"Failed",colour:"bad",values:o.
failed}],r=[{label:"Ready",colour:"accent",values:o.waiting,filled:!0}];return d`<div class="plots">
		<${vl} ...${l} title="Jobs a minute" lines=${s} />
		${t&&d`<${vl} ...${l} title="Backlog" lines=${r} />`}
	</div>`}function Xo({history:{data:e}}){let t=on(()=>e&&gu(e),[e]);if(!e?.tracked||!t)return null;let n={times:t.times,marks:e.marks,format:Ue,tick:Ue,log:!0},o=(l,s)=>[{label:"p95",colour:"faint",values:s},
{label:"p50",colour:"accent",values:l}];return d`<div class="plots">
		<${vl} ...${n} title="Wait time" lines=${o(t.wait_p50,t.wait_p95)} />
		<${vl} ...${n} title="Run time" lines=${o(t.run_p50,t.run_p95)} />
	</div>`}function ks({pending:e,delayed:t,reserved:n,failed:o,completed:l}){return{ready:e,delayed:t,reserved:n,failed:o,completed:l}}function _u({params:e,overview:t}){let n=e.order==="name"?"name":"load",o=Do(
e),l=Y(je("queues",{match:e.match,order:n,limit:_t,offset:o||""}),Fe),s=Y("history/queues?range=hour",gt),{data:r}=l,c=[["load","Fullest"],["name","A to Z"]],a=e.match?d`<${ae} title="No queue has such a name">Try a shorter part of it.<//>`:
d`<${si} />`;return d`<${fe} title="Queues">
			<${Qt} label="Find a queue" value=${e.match} />
			<${Oo} label="Order" param="order" value=${n} options=${c} />
		<//>
		<${X}>
			${!r&&d`<${me} of=${l} />`}
			${r?.total===0&&a}
			${!!r?.total&&d`
				<${ri} queues=${r.queues} unserved=${t.unserved} hour=${s.data} />
				<${Ro} from=${o} total=${r.total} />
			`}
		<//>`}function si(){return d`<${ae} title="No queues yet">
		Add a <code>[[worker]]</code> with its queues to pogod.toml, and push a job with <code>pogo_queue_push()</code>.
	<//>`}function xs({queue:e,unserved:t}){return e.paused?d`<${it} tone="warn">Paused<//>`:t.includes(e.queue)&&d`<${it} tone="bad">No worker<//>`}function ri({queues:e,unserved:t,hour:n,brief:o}){let l=new Map(
n?.rows.map(a=>[a.queue,a])),s=(a,u,$)=>({title:a,style:`number w6 ${$}`,cell:g=>d`<${Lo} n=${ks(g)[u]} href=${D("jobs",{queue:g.queue,state:u})}
			label="${a.toLowerCase()} in ${g.queue}" tone=${u==="failed"?"bad":void 0} />`}),r=a=>{let u=l.get(a.queue);return u&&n?.seconds?Pt(u.done*60/n.seconds):qe},c=[{title:"Queue",cell:a=>d`<div class="with-badge">
				<a class="row" href=${D("queue",{name:a.queue})}>${a.queue}</a>
				<${xs} queue=${a} unserved=${t} />
			</div>`},s("Ready","ready",""),!o&&s("Delayed","delayed","medium"),!o&&s("Running","reserved","medium"),s("Failed","failed",""),{title:"Oldest wait",style:"number w7 small",cell:a=>a.oldest_pending_at?
Ft(a.oldest_pending_at):d`<span class="faint">${qe}</span>`},!o&&{title:"Done a minute",style:"number w8 large",cell:r},!o&&{title:"Run p95",style:"number w7 large",cell:a=>Ue(l.get(a.queue)?.run_p95??
null)},!o&&xt()&&{title:"Actions",style:"buttons w7 medium",cell:a=>d`<${dl} kind="queues" name=${a.queue} paused=${a.paused} style="small" />`}];return d`<${Ze} label="Queues" columns=${c} rows=${e}
		id=${a=>a.queue} />`}function bu({params:e,overview:t}){let{name:n=""}=e,o=Y(Je("queues",n),Fe),l=fo(e),s=Yo(l,{queue:n}),r=Rn({queue:n}),{data:c}=o,a=c&&d`<${xs} queue=${c} unserved=${t.unserved} />`,
u=d`<${fe} title=${n} above=${["Queues",D("queues")]} badge=${a}>
		${c&&d`
			<${dl} kind="queues" name=${n} paused=${c.paused} />
			<${po} range=${l} />
		`}
	<//>`;if(!c)return d`${u}<${me} of=${o} />`;let $=g=>({value:z(ks(c)[g]),href:D("jobs",{queue:n,state:g})});return d`${u}
		<div class="figures">
			<${ye} label="Ready" ...${$("ready")} note="wait for a process" />
			<${ye} label="Oldest wait" value=${c.oldest_pending_at?Ft(c.oldest_pending_at):qe}
				note="of those" />
			<${ye} label="Delayed" ...${$("delayed")} note="are not due yet" />
			<${ye} label="Running" ...${$("reserved")} note="now" />
			<${ye} label="Failed" ...${$("failed")} note="wait for you"
				tone=${c.failed?"bad":void 0} />
			<${ye} label="Completed" ...${$("completed")} note="are kept" />
		</div>
		<${Zo} history=${s} />
		<${Xo} history=${s} />
		<${qn} polled=${r} filter=${{queue:n}} />`}var Ss=e=>({of:e,jobs:[],scanned:0,total:0,cursor:"",requests:0,searching:!0});function wu(e,t){let n=je("jobs",e),[o,l]=ne(Ss(n)),s=Ae(o),r=Ae(new AbortController),c=$=>l(s.current=$);async function a($,g){
r.current.abort();let{signal:p}=r.current=new AbortController;for(let _=$;_.searching;){try{let k=Math.min(g-_.jobs.length,4*_t),S=await Ln(je("jobs",{...e,limit:k,cursor:_.cursor??""}),p),A=new Set(_.
jobs.map(y=>y.id)),P=[..._.jobs,...S.jobs.filter(y=>!A.has(y.id))];_={of:n,jobs:P,scanned:_.scanned+S.scanned,total:S.total,cursor:S.next_cursor,requests:_.requests+1,searching:S.next_cursor!==null&&P.
length<g}}catch(k){_={...s.current,searching:!1,problem:ft(k)}}if(p.aborted)return;c(_)}}Be(()=>{c(Ss(n));let $=hr(async(g,p)=>{let{jobs:_,requests:k,searching:S,cursor:A,problem:P}=s.current,y=k<=1&&
!S&&(A===null||_.length>=_t||!!P);(p||y&&!Kl(t.current))&&await a(Ss(n),Math.max(_.length,_t))},Fe*1.5);return()=>{$(),r.current.abort()}},[n]);let u=o.of===n?o:Ss(n);return $r(u.searching&&u.requests===
0),{...u,more(){c({...u,searching:!0,problem:void 0}),a(s.current,u.jobs.length+_t)},stop(){r.current.abort(),c({...s.current,searching:!1})}}}var vu={q:"Anywhere",id:"Id",name:"Name",tag:"Tag",text:"Payload",error:"Error"},yu={...vu,q:"Search",queue:"Queue",reason:"Reason",unnamed:"Name"};function ku({params:e,overview:t}){let n=Object.fromEntries(
Object.entries(e).filter(([N,C])=>C&&(N==="state"||Object.hasOwn(yu,N)))),{queue:o,state:l,reason:s,name:r,unnamed:c}=n,a=Object.keys(n).filter(N=>N!=="queue"&&N!=="state"),{data:u}=Y(o?Je("queues",o):
"",Fe),$=o?u?.queue===o&&ks(u):t.jobs,g=l==="failed"&&a.every(N=>N==="name"||N==="unnamed"),p=Rn(g||s?{queue:o,name:r,unnamed:c}:void 0),_=Ae(null),k=wu(n,_),S=p.data?.reasons.find(({key:N})=>N===s)?.
reason??k.jobs[0]?.reason??"",A={...n,reason:Dn(S)||"as chosen",unnamed:"none"},P=Object.entries(yu).filter(([N])=>n[N]).map(([N,C])=>({key:N,label:C,value:A[N]})),y=[["State",oo[l]],["Queue",!o&&"all"],
...P.map(({label:N,value:C})=>[N,C])],R=o&&u&&d`<${xs} queue=${u} unserved=${t.unserved} />`,M=a.length===0&&$;return d`<${fe} title="Jobs" above=${o&&[o,D("queue",{name:o})]} badge=${R}>
			<${Wa} filter=${n} described=${y} />
		<//>
		<${fm} queue=${o} />
		${P.length>0&&d`<div class="chips">
			${P.map(({key:N,label:C,value:K})=>d`<a class="chip" href=${Ie({[N]:""})} title=${K}>
				<span class="unseen">Remove the filter </span>
				<span class="muted">${C}</span>
				<bdi>${K}</bdi>
				<${Nt} name="close" />
			</a>`)}
		</div>`}
		<nav class="tabs" aria-label="States">
			<a href=${Ie({state:"",reason:""})} aria-current=${!l}>
				All <span>${M&&z(Object.values(M).reduce((N,C)=>N+C))}</span>
			</a>
			${Object.entries(oo).map(([N,C])=>d`
				<a aria-current=${N===l} href=${Ie({state:N,reason:N==="failed"?s:""})}>
					${C} <span>${M&&z(M[N])}</span>
				</a>
			`)}
		</nav>
		${g&&(p.data?.reasons.length??0)>1&&d`
			<${qn} polled=${p} filter=${n} most=${4} />
		`}
		<div ref=${_}><${pm} results=${k} state=${l} narrowed=${a.length>0} /></div>`}function fm({queue:e=""}){let[t,n]=ne(e),[o,l]=ne(!1);Ct(()=>n(e),[e]);let s=Y(o?je("queues",{match:t.trim(),order:"load",
limit:20}):"",gt);function r(c){c.preventDefault();let{field:a,words:u}=c.target;Jl(Ie({queue:t.trim(),...u.value.trim()&&{[a.value]:u.value.trim()}})),u.value=""}return d`<form class="search" role="search" onSubmit=${r}>
		<input type="search" name="words" aria-label="Search jobs"
			placeholder="Search by id, name, tag, payload or error" />
		<select name="field" aria-label="Where to search">
			${Object.entries(vu).map(([c,a])=>d`<option value=${c}>${a}</option>`)}
		</select>
		<input list="queues" aria-label="Queue" placeholder="All queues" autocomplete="off" value=${t}
			onInput=${c=>n(c.currentTarget.value)}
			onFocus=${()=>l(!0)} onBlur=${()=>l(!1)} />
		<datalist id="queues">${s.data?.queues.map(c=>d`<option value=${c.queue}></option>`)}</datalist>
		<button>Search</button>
	</form>`}var dm=new Map([["ready","Pushed"],["delayed","Due"],["reserved","Started"],["failed","Failed"],["completed","Ended"]]);function pm({results:e,state:t="",narrowed:n}){let{jobs:o,searching:l,
cursor:s,scanned:r,total:c,requests:a,problem:u}=e,$=[{title:"Job",cell:_=>d`<${mm} job=${_} withState=${!t} />`},{title:"Queue",style:"w9 medium",cell:_=>d`<a class="quiet" href=${Ie({queue:_.queue})}>${_.
queue}</a>`},{title:"Attempts",style:"number w6 large muted",cell:_=>Fo(_)?`${_.attempts}/${Fo(_)}`:_.attempts},{title:dm.get(t)??"When",style:"number w7 muted",cell:_=>d`<${mt} at=${_.ended_at??_.reserved_at??
_.due_at??_.pushed_at} />`},xt()&&t!=="completed"&&{title:"Actions",style:"buttons w9 small",cell:_=>d`<${ls} job=${_} inRow />`}],g=a>0&&s!==null,p=n?`${ie(o.length,"job")} found in ${z(r)} of ${z(Math.
max(c,r))}`:`${z(o.length)} of ${z(c)}`;return d`<${X}>
		${u&&(ft(u).status===404?d`<${ae} title="No queue has this name">
				Look in <a href=${Ie({queue:""})}>all queues</a>, or see <a href=${D("queues")}>their names</a>.
			<//>`:d`<${ve} tone="bad">${we(u.message)}<//>`)}
		${n&&g&&d`<div class="searching" role="status">
			<span>${l?"Searching\u2026 ":""}${p}</span>
			<progress aria-label="Searched" value=${Math.min(r/(c||1),1)}></progress>
			<button class="small" onClick=${l?e.stop:e.more}>
				${l?"Stop":"Search on"}
			</button>
		</div>`}
		${o.length>0&&d`
			<${Ze} label="Jobs" columns=${$} rows=${o} id=${_=>_.id} />
			<footer>
				<span>${g?p:ie(o.length,"job")}</span>
				${g&&d`
					<button aria-disabled=${l} onClick=${()=>l||e.more()}>Show more</button>
				`}
			</footer>
		`}
		${a===0&&!u&&d`<div class="loading"></div>`}
		${o.length===0&&s===null&&d`<${$m} state=${t} narrowed=${n} />`}
	<//>`}function mm({job:e,withState:t}){let n=on(()=>Ra(e.payload),[e.payload]);return d`<div class="with-badge">
			<a class="row" href=${At(e)}>${e.name?d`<${rn} name=${e.name} />`:e.id}</a>
			${t&&d`<${it} tone=${os[e.state]}>${oo[e.state]}<//>`}
			${e.stopping&&d`<${it} tone="warn">Stopping<//>`}
		</div>
		${n&&d`<p class="arguments">${n}</p>`}
		${e.reason&&e.state!=="completed"&&d`
			<p class="reason ${e.state==="failed"?"bad":"muted"}">${Dn(e.reason)}</p>
		`}`}var hm=new Map([["ready",["No job is waiting","Each job has found a free process."]],["delayed",["No job is delayed","Jobs that were pushed with a delay, or wait for their next attempt, show her\
e."]],["reserved",["No job is running","This list follows the workers, and fills when they have work."]],["failed",["No failed jobs","A job that has used up its attempts is kept here, until you retry \
or delete it."]],["completed",["No completed jobs","Each queue keeps its latest ones: max_completed says how many."]]]);function $m({state:e,narrowed:t}){if(t)return d`<${ae} title="No job matches">
			${e?d`Remove a filter, or <a href=${Ie({state:"",reason:""})}>look in all states</a>.`:"Remove a filter. Of completed jobs only the latest are kept."}
		<//>`;let[n,o]=hm.get(e)??["No jobs yet","Push one with pogo_queue_push(), or with pogod queue push."];return d`<${ae} title=${n}>${o}<//>`}function Su({params:{prefix:e,from:t},overview:n}){return n.locks?d`<${fe} title="Locks"><${Qt} label="Name begins with" param="prefix" value=${e} /><//>
		<${gm} />
		<${_m} prefix=${e} from=${t} />`:d`<${fe} title="Locks" />
			<${X}>
				<${ae} title="The cluster's feature level is too low for locks">
					Locks and values need level 2. It rises once all <a href=${D("cluster")}>nodes</a> run this
					version of pogod, and none has <code>feature_level</code> in its pogod.toml.
				<//>
			<//>`}var xu=.9;function gm(){let{data:e}=Y("kv",Fe);if(!e)return d`<div class="figures absent"></div>`;let{locks:t,values:n,capacity:o,waiters:l,totals:s}=e,r=Object.entries({locks:t,values:n}).map(
([a,u])=>({name:a,share:Math.max(u.keys/o.keys,u.bytes/o.bytes),note:`${ln(u.bytes)} of ${ln(o.bytes)}`})),c=`of at most ${to(o.keys)}`;return d`${r.map(({name:a,share:u})=>u>=xu&&d`<${ve} tone="warn">
			<b>The space for ${a} is ${mr(u)} full.</b> Nothing is evicted: what does not fit is refused.
		<//>`)}
		<div class="figures">
			<${ye} label="Locks held" value=${z(t.keys)} note=${c} />
			<${ye} label="Waiters" value=${z(l)} note="on this node" />
			<${ye} label="Locks taken" value=${z(s.acquired)}
				note="so far; ${to(s.forced)} freed by force" />
			<${ye} label="Values" value=${z(n.keys)} note=${c} />
			${r.map(({name:a,share:u,note:$})=>d`<${ye} label="Used by ${a}" value=${mr(u)}
				note=${$} tone=${u>=xu?"warn":void 0} />`)}
		</div>`}function _m({prefix:e,from:t}){let n=Y(je("locks",{prefix:e,cursor:t,limit:_t}),Fe),o=qo();if(!n.data)return d`<${X}><${me} of=${n} /><//>`;let{locks:l,cursor:s,now:r}=n.data,c=[{title:"Lock",
style:"lock",cell:({name:a})=>d`<${ym} name=${a} />`},{title:"Holder",style:"holder",cell:({origin:a,node:u,owner:$})=>d`<${vm} origin=${a} />
				<p class="muted" title="Owner ${$}">on <bdi>${o(u)}</bdi> as <bdi>${$}</bdi></p>`},ii("Held for","w7",({since:a})=>d`
			<time datetime=${a} title="Since ${Ht(dt(a))}">${Ft(a)}</time>
		`),ii("Expires","w9",a=>d`<${km} lock=${a} at=${r} />`),ii("Fence","w8 muted",({fence:a})=>d`<span title="Fencing number ${a}">${a}</span>`),xt()&&{title:"Actions",style:"buttons w6",cell:a=>d`<${xm} lock=${a} />`}];
return d`<div class="locks"><${X}>
		${l.length===0?d`<${bm} prefix=${e} paged=${!!(t||s)} />`:d`<${Ze} label="Locks" columns=${c} rows=${l}
				id=${a=>a.name} />`}
		${(t||s)&&d`<footer>
			<span>In the order of their names</span>
			<div class="actions">
				${t&&d`<a class="button" href=${Ie({from:""})}>First</a>`}
				${s&&d`<a class="button" href=${Ie({from:s})}>Next</a>`}
			</div>
		</footer>`}
	<//></div>`}function ii(e,t,n){return{title:e,style:`number ${t}`,cell:o=>d`<p class="repeated">${e}</p>${n(o)}`}}function bm({prefix:e,paged:t}){return t?d`<${ae} title="No lock on this page">Those that were here have ended.<//>`:
e?d`<${ae} title="No lock has a name that begins so">
			Capitals count, and Laravel's names begin with the prefix of its cache.
			See <a href=${Ie({prefix:""})}>all locks</a>.
		<//>`:d`<${ae} title="No lock is held">
		Take one with <code>pogo_lock_acquire()</code>, or with <code>Cache::lock()</code> on one of pogod's cache
		stores. It shows here until it is released or expires.
	<//>`}var wm=[["laravel_unique_job:","Unique job"],["laravel-queue-overlap:","Job without overlapping"],["framework/schedule-","Scheduled task"]];function ym({name:e}){let[t,n]=wm.find(([l])=>e.includes(
l))??[];if(!t)return d`<bdi>${Ms(e)}</bdi>`;let o=e.slice(0,e.indexOf(t)+t.length);return d`<bdi><span class="muted">${Ms(o)}</span>${Ms(e.slice(o.length))}</bdi>
		<a class="tag" href=${Ie({prefix:o,from:""})}>${n}</a>`}function Ms(e){return e.match(/[^:/\\]*[:/\\]*/g)?.map(t=>d`${t}<wbr />`)}function vm({origin:e}){if(!e)return d`<span class="muted">Not recorded</span>`;
let{kind:t,name:n,id:o}=e,l=t==="job"?At(e):t==="schedule"&&D("schedule",{name:n}),s=d`<${rn} name=${n||o} />`;return d`<div title=${n}>
		<span class="muted">${t==="api"?"API":t[0].toUpperCase()+t.slice(1)} </span>
		${l?d`<a href=${l}>${s}</a>`:s}
	</div>`}function km({lock:{expires_in:e,tied:t},at:n}){let o=dt(n)+(e??0),l=o-no()<1?"now":`in ${On(o-no())}`;return d`${e===null?"never":d`<span title=${Ht(o)}>${l}</span>`}
		${t&&d`<p class="muted">ends with attempt</p>`}`}function xm({lock:{name:e,owner:t,fence:n}}){let o=async()=>{let s=await $t("POST","locks/force-release",{name:e,fence:n});return s.ok?{text:"Release\
d the lock."}:s.fence?{text:"The lock has changed hands, and was not released. Look at its new holder.",bad:!0}:{text:"The lock was free already."}},l=d`<b><bdi>${Ms(e)}</bdi></b> is held by <bdi>${t}</bdi>, who is neither stopped nor
		told. Another can take the lock at once, so the work that it guards may run twice at the same time.`;return d`<${sn} verb="Release" of=${e} style="small" act=${o} ask=${["Release this lock?",l]} />`}var Sm=["pushed","done","failed","wait_p50","wait_p95","run_p50","run_p95"],Mu=({name:e,queue:t})=>e?{name:e}:{queue:t,unnamed:1},Tu=e=>Y(je("history/names",{range:e}),pt*2),Eu=(e,t)=>t?Pt(e.done*60/t):
qe,Cu=({done:e,failed:t})=>t?`${Pt(Math.round(t*1e3/(e+t))/10)}%`:qe;function Au({params:e,overview:t}){let n=fo(e),o=Tu(n),l=Sm.find(_=>_===e.order)??"done",s=Do(e),{rows:r=[],other:c=null,seconds:a=0}=o.
data??{},u=r.filter(_=>Zl(_.name||_.queue,e.match)).sort((_,k)=>(k[l]??-1)-(_[l]??-1));c&&!e.match&&u.push(c);let $=(_,k,S)=>({title:_,order:k,style:`number w7 ${S}`,cell:A=>Ue(A[k])}),g=[{title:"Name",
cell:_=>_===c?d`<span class="muted">All others</span>`:d`<a class="row"
						href=${D("name",{name:_.name,queue:_.name?"":_.queue,range:e.range})}>
					${_.name?d`<${rn} name=${_.name} />`:d`<span class="muted">Unnamed in </span>${_.queue}`}
				</a>`},{title:"Done",order:"done",style:"number w6",cell:_=>z(_.done)},{title:"A minute",style:"number w6 large",cell:_=>Eu(_,a)},{title:"Failed",order:"failed",style:"number w6",cell:_=>_===c?z(_.
failed):d`<${Lo} n=${_.failed} tone="bad" label="failed"
					href=${D("jobs",{state:"failed",...Mu(_)})} />`},{title:"Share",style:"number w5 large muted",cell:Cu},$("Wait p50","wait_p50","large"),$("Wait p95","wait_p95","medium"),$("Run p50","run_p50","me\
dium"),$("Run p95","run_p95","small")],p=e.match?"No job has had such a name":`No jobs in the last ${n}`;return d`<${fe} title="Names">
			<${Qt} label="Find a name" value=${e.match} />
			<${po} range=${n} />
		<//>
		${!t.names&&d`<${ve} tone="calm">Jobs get names once all nodes run this version of pogod.<//>`}
		<${X}>
			${!o.data&&d`<${me} of=${o} />`}
			${o.data&&u.length===0&&d`<${ae} title=${p}>
				Push jobs with the option <code>name</code>, and each kind gets a row here.
				Laravel's jobs are named after their class.
			<//>`}
			${u.length>0&&d`
				<${Ze} label="Names" columns=${g} order=${l} rows=${u.slice(s,s+_t)}
					id=${_=>`${_.queue} ${_.name}`} />
				<${Ro} from=${s} total=${u.length} />
			`}
		<//>`}function Pu({params:e}){let{name:t="",queue:n=""}=e,o=Mu(e),l=fo(e),s=Yo(l,o),r=Rn(o),{data:c}=Tu(l),a=c?.rows.find($=>$.name===t&&(t||$.queue===n)),u=["Names",D("names",{range:e.range})];return d`<${fe} title=${t||
`Unnamed in ${n}`} above=${u}>
			<a class="button" href=${D("jobs",o)}>Show its jobs</a>
			<${po} range=${l} />
		<//>
		<div class="figures">
			<${ye} label="Done" value=${a?z(a.done):qe}
				note="${a&&c?Eu(a,c.seconds):0} a minute"
				href=${D("jobs",{state:"completed",...o})} />
			<${ye} label="Failed" value=${a?z(a.failed):qe}
				note=${a?.failed?`${Cu(a)} of those that ended`:`in the last ${l}`}
				tone=${a?.failed?"bad":void 0} href=${D("jobs",{state:"failed",...o})} />
			<${ye} label="Wait p50" value=${Ue(a?.wait_p50??null)} note="half start sooner" />
			<${ye} label="Wait p95" value=${Ue(a?.wait_p95??null)} note="1 in 20 waits longer" />
			<${ye} label="Run p50" value=${Ue(a?.run_p50??null)} note="half are quicker" />
			<${ye} label="Run p95" value=${Ue(a?.run_p95??null)} note="1 in 20 runs longer" />
		</div>
		<${Zo} history=${s} backlog=${!1} />
		<${Xo} history=${s} />
		<${qn} polled=${r} filter=${o} />`}var Mm=4;function Lu({overview:e}){let t=Y("doctor",gt),n=Y("notices",gt),[o,l]=ne(!1),s=Tm(e,n.data?.open??[],t.data?.findings??[]),r=s.filter(({tone:k})=>k!=="calm"),c=Math.min(Math.max(r.length,2),
Mm),a=r[0]?.tone??"good",u=r.length?`${ie(r.length,"thing needs","things need")} attention`:"All is well",$=ie(e.nodes.total,"node"),g=ie(e.queues.total,"queue"),p=ie(e.processes.total,"worker process",
"worker processes"),_=(o?s:s.slice(0,c)).map(({tone:k,text:S,advice:A,href:P})=>d`<li class=${k}>
		<p>${P?d`<a href=${P}>${S}</a>`:d`<b>${S}</b>`} <span class="muted">${A}</span></p>
	</li>`);return d`<section class="card health" aria-label="Health">
		<header>
			<h2 class=${a}><${Nt} name=${a} />${u}</h2>
			<div class="aside">${$} · ${g} · ${p}</div>
		</header>
		${s.length>0&&d`<ul>${_}</ul>`}
		${s.length>c&&d`<footer>
			<button class="link" onClick=${()=>l(!o)}>
				${o?"Show fewer":`Show ${s.length-c} more`}
			</button>
		</footer>`}
	</section>`}function Tm(e,t,n){let o=[...Em(e),...Cm(e,t),...Am(e.notes,n)],l=["bad","warn","calm"];return o.sort((s,r)=>l.indexOf(s.tone)-l.indexOf(r.tone))}function*Em({nodes:e,ready:t,reason:n,names:o}){
let l=D("cluster");e.leader?t||(yield{tone:"bad",href:l,text:"This node is not ready.",advice:we(n)}):yield{tone:"bad",href:l,text:"The cluster has no leader.",advice:"Nothing can change until most of\
 its voters are up."};let s=e.leader?"The others go on without it. Start it again, or replace it.":"Start it again.";for(let r of e.down)yield{tone:"bad",href:l,text:`Node ${r} is down.`,advice:s};for(let r of o?
e.silent:[])yield{tone:"warn",href:l,text:`Node ${r} does not answer.`,advice:"It may hang, or be overloaded."}}function*Cm({unserved:e,schedules:t,queues:n,jobs:o},l){for(let s of e)yield{tone:"warn",
href:D("queue",{name:s}),text:`No worker takes the jobs of ${s}.`,advice:"Add the queue to a [[worker]], and reload the configuration."};for(let s of t.failing)yield{tone:"warn",href:D("schedule",{name:s}),
text:`The schedule ${s} is failing.`,advice:"Its runs show why."};for(let{kind:s,subject:r,text:c}of l){let a={tone:"warn",text:we(c)};if(s==="wait"&&!e.includes(r))yield{...a,href:D(r?"queue":"queues",
{name:r}),advice:"Give its worker more processes, or look for slow jobs."};else if(s==="failures")yield{...a,href:D("jobs",{state:"failed",queue:r}),advice:o.failed?"Mend the cause, then retry them.":
"None of them is left."};else if(s==="schedule_missed"){let u=D(r?"schedule":"schedules",{name:r});yield{...a,href:u,advice:"Run it now, if it is still needed."}}}if(o.failed>0){let s=`${ie(o.failed,"\
job has","jobs have")} failed.`;yield{tone:"warn",href:D("jobs",{state:"failed"}),text:s,advice:"Look at the reasons, then retry or delete."}}if(n.paused_total===1){let[s]=n.paused;yield{tone:"calm",href:D(
"queue",{name:s}),text:`The queue ${s} is paused.`,advice:"Its jobs wait until you resume it."}}else if(n.paused_total>1){let s=n.paused.join(", ")+(n.paused_total>n.paused.length?", \u2026":".");yield{
tone:"calm",href:D("queues"),text:`${ie(n.paused_total,"queue")} are paused:`,advice:s}}}var Nu=/^(?:member .* cannot be reached|process \d+ is not ready|no worker )/;function*Am(e,t){for(let{check:n,
level:o,text:l,advice:s}of t)if(!(o==="ok"||/^queues?\b/.test(n))&&!(Nu.test(l)||s==="do what the line says"))if(n==="node")yield{tone:o==="problem"?"bad":"warn",text:we(l),advice:we(s)};else{let r=`${n[0].
toUpperCase()}${n.slice(1)}:`;yield{tone:o==="problem"?"bad":"calm",text:r,advice:`${l}. ${we(s)}`}}for(let n of e.filter(o=>!Nu.test(o))){let[,o=n,l=""]=/^(.{12,}?)[:.] (.*)$/s.exec(n)??[];t.some(s=>s.
text.startsWith(o)&&s.text!==n)||(yield{tone:"warn",text:we(o),advice:we(l)})}}function Ou({params:e,overview:t}){let n=fo(e),o=Yo(n),l=Y(n==="hour"?"":"history?range=hour",Fe*5),s=o.data?.step===10?o.data:l.data,r=Y("queues?order=load&limit=6",Fe*2),c=Rn({}),{jobs:a,oldest:u,processes:$}=t;
return d`<${fe} title="Overview"><${po} range=${n} /><//>
		<${Lu} overview=${t} />
		<div class="figures">
			<${ye} label="In" value=${Pt(vs(s,"pushed"))}
				note="jobs a minute" href=${D("names")} />
			<${ye} label="Done" value=${Pt(vs(s,"done"))}
				note="jobs a minute" href=${D("jobs",{state:"completed"})} />
			<${ye} label="Ready" value=${z(a.ready)}
				note="and ${z(a.delayed)} delayed" href=${D("jobs",{state:"ready"})} />
			<${ye} label="Oldest wait" value=${u?Ft(u.since):qe}
				note=${u?`in ${u.queue}`:a.ready?"paused queues do not count":"no job waits"}
				href=${u?D("queue",{name:u.queue}):D("queues")} />
			<${ye} label="Running" value=${z(a.reserved)}
				note="on ${ie($.total,"process","processes")}" href=${D("workers")} />
			<${ye} label="Failed" value=${z(a.failed)} tone=${a.failed?"bad":void 0}
				note="${Pt(vs(s,"failed"))} more a minute" href=${D("jobs",{state:"failed"})} />
		</div>
		<${Zo} history=${o} />
		<div class="halves">
			<${qn} polled=${c} />
			<${X} title="Fullest queues" aside=${d`<a href=${D("queues")}>All queues</a>`}>
				${!r.data&&d`<${me} of=${r} />`}
				${r.data?.total===0&&d`<${si} />`}
				${!!r.data?.total&&d`
					<${ri} queues=${r.data.queues} unserved=${t.unserved} brief />
				`}
			<//>
		</div>
		<${Xo} history=${o} />`}var Du=new Map([["ok",["Succeeded","good"]],["failed",["Failed","bad"]],["running",["Running","accent"]],["waiting",["Waiting","calm"]],["stopped",["Stopped","warn"]],["deleted",["Deleted","warn"]]]);
function Ru({cron:e,every:t,at:n,timezone:o}){return t?`every ${t.replace(/(?<=[hm])0[ms]/g,"")}`:e?`${e} (${o})`:`once, at ${n}`}var ai=e=>!!(e.failing_since||e.refused||e.uncomputable);function qu({
schedule:e}){return e.paused?d`<${it} tone="warn">Paused<//>`:ai(e)&&d`<${it} tone="bad">Failing<//>`}function Fu({schedule:{name:e,queue:t,paused:n},style:o}){return d`<${sn} verb="Run now" of=${e} act=${async()=>{
let{id:s}=await $t("POST",Je("schedules",e,"run"));return{text:`Pushed the job of ${e}.`,href:At({queue:t,id:s})}}} style=${o??"primary"} />
		<${dl} kind="schedules" name=${e} paused=${n} style=${o} />`}function Hu({upcoming:e,name:t}){let n=e?.schedules.find(s=>s.name===t);if(!e||!n)return null;let o=`${n.more?"At least ":""}${ie(n.count,
"run")} in the next 24 hours`,l=[...n.quarters].map((s,r)=>s==="1"?`M${r} 0h1v1h-1z`:"").join("");return d`<svg class="day" viewBox="0 0 96 1" preserveAspectRatio="none" role="img" aria-label=${o}>
		<title>${o}</title>
		<path d=${l} />
	</svg>`}function ju({upcoming:e}){let t=e?[32,64].map(n=>fl(e.from+n*e.step)):[];return d`<span class="hours">${["Now",...t,"+24 h"].map(n=>d`<span>${n}</span>`)}</span>`}function Iu({params:e}){let t=Y(
"schedules",pt),n=Y("schedules/upcoming",gt*4),o=Do(e),l=(t.data?.schedules??[]).filter(a=>Zl(a.name,e.match)).sort((a,u)=>Number(ai(u))-Number(ai(a))),r=[{title:"Schedule",cell:a=>d`<div class="with-badge">
					<a class="row" href=${D("schedule",{name:a.name})}>${a.name}</a>
					<${qu} schedule=${a} />
				</div>
				<p class="arguments">${Ru(a)}</p>`},{title:"Last run",style:"w8 large",cell:({last_run:a})=>{let[u,$]=Du.get(a?.outcome??"")??[qe,"faint"];return d`<span class=${$}>${u}</span>
			${a&&d`<p class="muted"><${mt} at=${a.ended_at} /></p>`}`}},{title:"Next",style:"number w8",cell:a=>d`<${mt} at=${a.next_at} />`},{title:d`<${ju} upcoming=${n.data} />`,style:"quarter medium",cell:a=>d`<${Hu} upcoming=${n.
data} name=${a.name} />`},xt()&&{title:"Actions",style:"buttons w11 medium",cell:a=>d`<${Fu} schedule=${a} style="small" />`}],c=e.match?"No schedule has such a name":"No schedules yet";return d`<${fe} title="Schedules"><${Qt} label="Find a schedule" value=${e.
match} /><//>
		<${X}>
			${!t.data&&d`<${me} of=${t} />`}
			${t.data&&l.length===0&&d`<${ae} title=${c}>
				Add a <code>[[schedule]]</code> to pogod.toml, and run <code>pogod config reload</code>.
			<//>`}
			${l.length>0&&d`
				<${Ze} label="Schedules" columns=${r} rows=${l.slice(o,o+_t)}
					id=${a=>a.name} />
				<${Ro} from=${o} total=${l.length} />
			`}
		<//>`}function Wu({params:{name:e=""}}){let t=Y("schedules",pt),n=Y(Je("schedules",e,"history"),Fe*2),o=Y(`${Je("schedules",e,"next")}?limit=5`,pt),l=Y("schedules/upcoming",gt*4),s=qo(),r=t.data?.schedules.
find(p=>p.name===e),c=r&&d`<${qu} schedule=${r} />`,a=d`<${fe} title=${e} above=${["Schedules",D("schedules")]} badge=${c}>
		${r&&d`<${Fu} schedule=${r} />`}
	<//>`;if(!r)return d`${a}<${me} of=${t.data?n:t} />`;let u=n.data?.runs,$=[["Rule",d`<code>${Ru(r)}</code>`],["Queue",d`<a href=${D("jobs",{queue:r.queue})}>${r.queue}</a>`],["Fired",z(r.fired)],["Fa\
iled",r.failed>0&&z(r.failed)],["Failing since",r.failing_since&&Ht(dt(r.failing_since))],["Skipped",r.skipped>0&&`${z(r.skipped)}, because a run was not over`],["Missed",r.last_missed_at&&`${z(r.missed)}\
, the last ${Ql(r.last_missed_at)}: ${r.missed_reason}`]],g=o.data?.next.map(p=>[Ht(dt(p)),d`<${mt} at=${p} />`])??[];return d`${a}
		${(r.refused||r.uncomputable)&&d`<${ve} tone="bad">${we(r.refused||r.uncomputable)}<//>`}
		<div class="job">
			<${X} title="Runs">
				${!u&&d`<${me} of=${n} />`}
				${u?.length===0&&d`<${ae} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${!!u?.length&&d`<ol class="timeline">
					${u.map((p,_)=>d`
						<${Pm} key=${p.job} run=${p} queue=${r.queue} nameOf=${s} open=${_===0} />
					`)}
				</ol>`}
			<//>
			<div class="stack">
				<${X} title="Details"><${kn} rows=${$} /><//>
				<${X} title="The next 24 hours">
					<div class="inside">
						<${Hu} upcoming=${l.data} name=${e} />
						<${ju} upcoming=${l.data} />
					</div>
					<${kn} rows=${g} />
					${o.data?.next.length===0&&d`<${ae} title="No further run">
						${r.paused&&"Resume the schedule, and it runs again."}
					<//>`}
				<//>
			</div>
		</div>`}function Pm({run:e,queue:t,open:n,nameOf:o}){let[l,s]=Du.get(e.outcome)??[e.outcome,"calm"],r=e.started_at??e.slot,c=[e.ended_at&&`after ${Ue(e.duration_ms/1e3)}`,e.node&&`on ${o(e.node)}`,e.
attempts>1&&`at attempt ${e.attempts}`];return d`<li class="event-${s}">
		<header>
			<h3>
				<a class="row" href=${At({queue:t,id:e.job})}>${l}</a>${" "}
				<span class="muted">${c.filter(Boolean).join(" ")}</span>
			</h3>
			${r&&d`<span class="muted">${Ht(dt(r))}</span>`}
		</header>
		${e.outcome!=="ok"&&d`<${ss} text=${e.reason||e.cut_off} open=${n} />`}
		<${Tr} text=${e.output} open=${n} />
	</li>`}function zu({address:{view:e,params:t},onDone:n}){let[o,l]=ne({busy:!1,refusal:""});async function s(c){l({busy:!0,refusal:""});try{await pa(c),await n(),e==="sign-in"&&eo(D(""))}catch(a){l({busy:!1,refusal:we(
ft(a).message)})}}Be(()=>{e!=="sign-in"||!t.code||(eo(D("sign-in")),s({code:t.code}))},[t.code]);function r(c){c.preventDefault();let a=new FormData(c.target).get("token");o.busy||s({token:String(a).trim()})}
return d`<main class="alone" aria-busy=${o.busy}>
		<img src=${wr} alt="" width="36" height="36" />
		<${fe} title="Sign in to pogod" />
		<div role="alert">${o.refusal&&d`<${ve} tone="bad">${o.refusal}<//>`}</div>
		${Pe.tokens&&d`<form onSubmit=${r}>
			<label for="token">Token</label>
			<input id="token" name="token" type="password" autocomplete="current-password" placeholder="pogod_…"
				required autofocus />
			<button class="primary" aria-disabled=${o.busy}>Sign in</button>
		</form>`}
		<p class="muted">
			${Pe.tokens?"Or run ":"Run "}<code>pogod dashboard</code> on the node's machine.
			It prints a link that works once.
		</p>
		${!Pe.tokens&&d`<p class="muted">
			For a lasting way in, make a token with <code>pogod admin token</code>.
		</p>`}
		${Ul()&&!o.busy&&d`<p><a href=${D("")}>Go on as ${Pe.name}</a></p>`}
	</main>`}function Bu(){let e=Y("nodes",Fe),t=e.data?.nodes;return d`<${fe} title="Workers" />
		${!t&&d`<${me} of=${e} />`}
		${t?.map(n=>d`
			${t.length>1&&d`<h2 class="part">${pl(n)}</h2>`}
			<${Nm} key=${n.id} node=${n} />
		`)}`}function Nm({node:e}){let{report:t}=e;if(!t)return d`<${ve} tone=${e.up?"warn":"bad"}>
			${e.up?we(e.error):`Node ${pl(e)} is down.`}
		<//>`;let n=t.workers.filter(l=>l.processes>0),o=t.workers.filter(l=>l.processes===0).flatMap(l=>l.list);return d`
		${n.length===0&&d`<${X}>
			<${ae} title="No workers here">
				Add a <code>[[worker]]</code> with a script and its queues to pogod.toml,
				and run <code>pogod config reload</code>.
			<//>
		<//>`}
		<div class="workers">
			${n.map(l=>d`<${Om} key=${l.name} worker=${l} />`)}
		</div>
		<${Dm} report=${t} />
		${o.length>0&&d`<${X} title="Runs of schedules, and processes from outside">
			<${Vu} label="Other processes" list=${o} />
		<//>`}
	`}var Lm=new Map([["waiting","Free"],["starting","Starting"],["draining","Finishing"],["running","Busy"]]);function Vu({label:e,list:t}){return d`<${Ze} label=${e} columns=${[{title:"Process",style:"\
w6 muted",cell:({pid:l})=>l||qe},{title:"Job",cell:({job:l,state:s})=>l?d`<div class="with-badge">
					<a class="row" href=${At(l)}>
						${l.name?d`<${rn} name=${l.name} />`:`${l.id} of ${l.queue}`}
					</a>
					${l.attempt>1&&d`<${it} tone="warn">Attempt ${l.attempt}<//>`}
				</div>`:d`<span class="muted">${Lm.get(s)??s}</span>`},{title:"For",style:"number w6",cell:({job:l})=>l&&Ft(l.since)}]} rows=${t} id=${l=>`${l.pid} ${t.indexOf(l)}`} />`}function Om({worker:e}){let t=d`${e.
name} ${e.stalled&&d`<${it} tone="bad">Stalled<//>`}`,n=Math.max(e.processes,e.list.length);return d`<${X} title=${t} aside="${e.running} of ${n} busy">
		<div class="tags inside">
			${e.queues.slice(0,12).map(o=>d`<a class="tag" href=${D("queue",{name:o})}>${o}</a>`)}
			${e.queues.length>12&&d`
				<span class="muted">and ${ie(e.queues.length-12,"more queue")}</span>
			`}
		</div>
		<${Vu} label="Processes of ${e.name}" list=${e.list} />
		${e.last_error&&d`
			<footer class=${e.stalled?"stalled":"last-error"} title=${e.last_error}>
				<p>Last error <${mt} at=${e.last_error_at} />: ${Dn(e.last_error)}</p>
			</footer>
		`}
	<//>`}function Dm({report:{web:e,pools:t}}){let n={name:`Pages, in ${e.mode} mode`,processes:e.processes,running:e.busy,queued:e.waiting,done:e.requests,failed:e.crashes},o=[...e.mode?[n]:[],...t.map(
s=>({...s,name:`Pool ${s.name}`}))],l=[{title:"Pages and pools",cell:s=>s.name},{title:"Busy",style:"number w6",cell:s=>`${s.running} of ${s.processes}`},{title:"Waiting",style:"number w6",cell:s=>z(s.
queued)},{title:"Served",style:"number w8 small",cell:s=>z(s.done)},{title:"Failed",style:"number w6 small",cell:s=>z(s.failed)}];return o.length>0&&d`<${X}>
		<${Ze} label="Pages and pools" columns=${l} rows=${o}
			id=${s=>s.name} />
	<//>`}var Rm=new Map([["",[Ou,""]],["queues",[_u,"queues"]],["queue",[bu,"queues","name"]],["jobs",[ku,"jobs"]],["job",[ja,"jobs","queue","id"]],["names",[Au,"names"]],["name",[Pu,"names","name","queue"]],[
"batches",[Pa,"batches"]],["schedules",[Iu,"schedules"]],["schedule",[Wu,"schedules","name"]],["locks",[Su,"locks"]],["workers",[Bu,"workers"]],["channels",[Na,"channels"]],["cluster",[La,"cluster"]]]);
function qm(){let e=ha(),[t,n]=ne({}),o=Ae(!1);async function l(){if(!o.current){o.current=!0;try{n({data:await fr()})}catch(s){let r=ft(s);n(c=>({data:[401,403].includes(r.status)?void 0:c.data,problem:r})),
setTimeout(l,pt)}o.current=!1}}return Be(()=>{l(),Xn.addEventListener("refused",l),addEventListener("storage",l)},[]),t.data?!Ul()||e.view==="sign-in"?d`<${zu} address=${e} onDone=${l} />`:d`<${Fm} address=${e} onSignOut=${l} />`:
d`<main class="alone" aria-busy=${!t.problem}><${me} of=${t} /></main>`}function Fm({address:{view:e,params:t},onSignOut:n}){let o=Y("overview",Fe),{data:l,problem:s}=o;Be(()=>l&&$a(l.at),[l]),ba(),zm();
let[r,c,...a]=Rm.get(e)??[Bm,"none"],u=JSON.stringify([e,a.map(_=>t[_])]),$=jm(u),g=l&&!s&&!l.nodes.leader&&e!==""&&e!=="cluster",p=l?d`<${Hm} key=${u}><${r} params=${t} overview=${l} /><//>`:d`<${me} of=${o} />`;
return d`<button class="skip" onClick=${()=>$.current?.focus()}>Skip to the content</button>
		<${Ma} entry=${c} overview=${l} away=${!!s} onSignOut=${n} />
		<main ref=${$} tabindex="-1">
			<div role="alert">
				${l&&s&&d`<${ve} tone="bad">
					<b>${we(s.message)}</b> What you see may be old. This page keeps trying.
				<//>`}
				${g&&d`<${ve} tone="bad">
					<b>The cluster has no leader.</b> Nothing can change, and what you see may be old.
				<//>`}
			</div>
			${p}
		</main>
		<${xa} />`}function Hm({children:e}){let[t]=ua(n=>reportError(n));return t?d`<${ve} tone="bad">
		<b>This view cannot be drawn.</b> If pogod was upgraded, reload the page.
		Otherwise this is a bug: ${String(t)}
	<//>`:e}function jm(e){let t=Ae(null),n=Ae(!0);return Be(()=>{!n.current&&!t.current?.contains(document.activeElement)&&t.current?.focus({preventScroll:!0});let o=n.current?void 0:Im(history.state?.top??
0);return n.current=!1,o},[e]),t}function Im(e){let t=()=>{scrollTo(0,e),scrollY>=e-1&&n.disconnect()},n=new ResizeObserver(t),o=()=>n.disconnect();return n.observe(document.body),t(),setTimeout(o,Fe),
o}function Wm({target:e}){e instanceof Element&&e.closest("a")&&history.replaceState({top:scrollY},"")}function zm(){Ct(()=>{let e=()=>document.querySelector("main input[type=search]");function t(n){if(!(n.
key!=="/"||n.ctrlKey||n.metaKey)&&!document.querySelector("input:focus, dialog[open]")){if(n.preventDefault(),e())return e()?.focus();addEventListener("hashchange",()=>setTimeout(()=>e()?.focus()),{once:!0}),
Jl(D("jobs"))}}return addEventListener("keydown",t),()=>removeEventListener("keydown",t)},[])}function Bm(){return d`<${fe} title="Not found" />
		<${X}><${ae} title="No view has this address">Begin at <a href=${D("")}>the overview</a>.<//><//>`}addEventListener("click",Wm);document.body.replaceChildren();ea(d`<${qm} />`,document.body);
